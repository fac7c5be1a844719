# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# Alerts on what `rollcall watch --metrics` serves. The scrape job must be named "rollcall".
groups:
  - name: rollcall
    rules:
      # No delay: Rollcall has already retried, and reports a problem only once it is stable.
      - alert: RollcallCritical
        expr: rollcall_problem{severity="critical"} unless on (instance, id) rollcall_problem_maintenance == 1
        labels:
          severity: critical
        annotations: &problem
          summary: '{{ $labels.cluster }}: {{ $labels.code }}{{ with $labels.node }} on {{ . }}{{ end }}{{ with $labels.subject }} ({{ . }}){{ end }}'
          # Activities are named here, because a label or a rule of their own would alert a second time.
          description: >-
            {{ range printf "rollcall_activity_state{cluster=%q,instance=%q,state=~'failing|slow'} == 1"
            $labels.cluster $labels.instance | query | sortByLabel "activity" -}}
            Activity "{{ .Labels.activity }}" is {{ .Labels.state }}. {{ end -}}
            Open the cluster in Rollcall, or run "rollcall check" on its file, to see what to do.

      # After five minutes. "for" would begin again whenever the problem's other labels change.
      - alert: RollcallWarning
        expr: >-
          rollcall_problem{severity="warning"} and on (instance, id)
          count_over_time(max by (instance, id) (rollcall_problem)[5m:30s]) >= 10
          unless on (instance, id) rollcall_problem_maintenance == 1
        labels:
          severity: warning
        annotations: *problem

      # The remaining alerts say that the silence of those above means nothing.
      - alert: RollcallOffline
        expr: rollcall_offline == 1 unless on (instance) rollcall_maintenance == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.cluster }}: Rollcall is cut off from the cluster'
          description: Check the network, VPN or jump host between them.

      - alert: RollcallStateUnknown
        expr: >-
          rollcall_cluster_state{state="unknown"} == 1 unless ignoring (state) rollcall_offline == 1
          unless on (instance) rollcall_maintenance == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.cluster }}: Rollcall cannot tell whether the cluster is healthy'
          description: A secret may be unreadable or not agreed to. The output of "rollcall watch" says why.

      # Raise the limit if the cluster file's interval is longer than ten minutes.
      - alert: RollcallStalled
        expr: time() - max without (node, probe) (rollcall_probe_timestamp_seconds) > 900
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.cluster }}: no probe has run for 15 minutes'
          description: Check the clock and the output of "rollcall watch" on that machine.

      - alert: RollcallDown
        expr: up{job="rollcall"} == 0 or absent(up{job="rollcall"})
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: 'Prometheus cannot scrape Rollcall{{ with $labels.instance }} at {{ . }}{{ end }}'
          description: Check that "rollcall watch --metrics" runs, and that its scrape job is named "rollcall".
