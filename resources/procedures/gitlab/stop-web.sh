# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Stops Sidekiq and Puma. It can be run again.
set -eu
# shellcheck source=inside.host.sh
. './inside.{runsIn}.sh'
inside gitlab-ctl stop sidekiq || true # a host may have only one of them
inside gitlab-ctl stop puma
