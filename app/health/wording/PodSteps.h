// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Steps.h"

namespace rollcall {

/// Advice for nodes that are pods, which have neither a shell nor a service manager.
struct PodSteps
{
    static constexpr StepText Describe{QT_TRANSLATE_NOOP("Wording", "Read the pod's state and the events at the end."),
                                       "{kubectl} describe pod {node}", Where::Here};
    static constexpr StepText Log{QT_TRANSLATE_NOOP("Wording", "Read the end of the pod's log."),
                                  {"{kubectl} logs {node} --tail 40", Does::ReadPodLog},
                                  Where::Here};
    static constexpr StepText Replace{
        QT_TRANSLATE_NOOP("Wording", "Delete the pod so that Kubernetes makes a new one. Its log is lost with it."),
        "{kubectl} delete pod {node}", Where::Here};
    static constexpr StepText Endpoints{
        QT_TRANSLATE_NOOP("Wording", "See where the service leads.\nNo endpoints: its selector matches no ready pod; "
                                     "the pods' addresses: check the service and port that the ingress names."),
        "{kubectl} describe services,ingresses", Where::Here};
    static constexpr StepText Warnings{QT_TRANSLATE_NOOP("Wording", "Read the recent warnings of the namespace."),
                                       "{kubectl} get events --field-selector type=Warning", Where::Here};
};

} // namespace rollcall
