# SPDX-FileCopyrightText: 2026 The Rollcall authors
# SPDX-License-Identifier: GPL-3.0-or-later
# Cases for `promtool test rules`. Each value of a series is one minute.
rule_files: [../../../../resources/monitoring/alerts.yml]
tests:
  - name: a critical problem fires at once, and ends with the problem
    interval: 1m
    input_series:
      - series: rollcall_problem{cluster="c",code="component.failed",node="a",subject="component=db",severity="critical",id="p"}
        values: 1 stale
    alert_rule_test:
      - eval_time: 0m
        alertname: RollcallCritical
        exp_alerts:
          - exp_labels: {cluster: c, code: component.failed, node: a, subject: component=db, severity: critical, id: p}
            exp_annotations:
              summary: 'c: component.failed on a (component=db)'
              description: &advice Open the cluster in Rollcall, or run "rollcall check" on its file, to see what to do.
      - {eval_time: 1m, alertname: RollcallCritical}

  - name: a problem names the activities that suffer in its cluster
    interval: 1m
    input_series:
      - {series: 'rollcall_problem{cluster="c",code="database.blocked",severity="critical"}', values: 1}
      - {series: 'rollcall_activity_state{cluster="c",activity="post",state="failing"}', values: 1}
      - {series: 'rollcall_activity_state{cluster="c",activity="post",state="slow"}', values: 0}
      - {series: 'rollcall_activity_state{cluster="d",activity="read",state="slow"}', values: 1}
    alert_rule_test:
      - eval_time: 0m
        alertname: RollcallCritical
        exp_alerts:
          - exp_labels: {cluster: c, code: database.blocked, severity: critical}
            exp_annotations:
              summary: 'c: database.blocked'
              description: >-
                Activity "post" is failing.
                Open the cluster in Rollcall, or run "rollcall check" on its file, to see what to do.

  - name: a warning has to last, and needs no node
    interval: 1m
    input_series:
      - {series: 'rollcall_problem{cluster="c",code="clock.skew",severity="warning",id="p"}', values: 1x10}
    alert_rule_test:
      - {eval_time: 4m, alertname: RollcallWarning}
      - eval_time: 5m
        alertname: RollcallWarning
        exp_alerts:
          - exp_labels: {cluster: c, code: clock.skew, severity: warning, id: p}
            exp_annotations: {summary: 'c: clock.skew', description: *advice}

  - name: planned work and information wake nobody
    interval: 1m
    input_series:
      - {series: 'up{job="rollcall"}', values: 1x30}
      - {series: 'up{job="other"}', values: 0x30}
      - {series: rollcall_offline, values: 0x30}
      - {series: 'rollcall_cluster_state{state="unknown"}', values: 0x30}
      - {series: 'rollcall_probe_timestamp_seconds{probe="often"}', values: 0+60x30}
      - {series: 'rollcall_probe_timestamp_seconds{probe="once"}', values: 0x30}
      - {series: 'rollcall_finding{severity="critical",planned="true"}', values: 1x30}
      - {series: 'rollcall_finding{severity="warning",planned="true"}', values: 1x30}
      - {series: 'rollcall_finding{severity="info",planned="false"}', values: 1x30}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m}

  - name: maintenance silences what it covers, until it ends
    interval: 1m
    input_series:
      - {series: 'rollcall_problem{instance="one",id="p",severity="critical"}', values: 1x30}
      - {series: 'rollcall_problem_maintenance{instance="one",id="p"}', values: 1x20 0x9}
      - {series: 'rollcall_problem{instance="one",id="q",severity="warning"}', values: 1x30}
      - {series: 'rollcall_problem_maintenance{instance="one",id="q"}', values: 1x20 0x9}
      - {series: 'rollcall_problem{instance="other",id="p",severity="critical"}', values: 1x30}
      - {series: 'rollcall_problem_maintenance{instance="other",id="p"}', values: 0x30}
      - {series: 'rollcall_offline{instance="cut"}', values: 1x30}
      - {series: 'rollcall_maintenance{instance="cut"}', values: 1x20 0x9}
      - {series: 'rollcall_cluster_state{instance="blind",state="unknown"}', values: 1x30}
      - {series: 'rollcall_maintenance{instance="blind"}', values: 1x30}
      - {series: 'up{job="rollcall"}', values: 1x30}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS)
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="RollcallCritical",instance="other"}', value: 1}
      - expr: count by (alertname, instance) (ALERTS)
        eval_time: 21m
        exp_samples:
          - {labels: '{alertname="RollcallCritical",instance="other"}', value: 1}
          - {labels: '{alertname="RollcallCritical",instance="one"}', value: 1}
          - {labels: '{alertname="RollcallWarning",instance="one"}', value: 1}
          - {labels: '{alertname="RollcallOffline",instance="cut"}', value: 1}

  - name: each kind of blindness gives one alert
    interval: 1m
    input_series:
      - {series: 'up{job="rollcall",instance="dead"}', values: 0x30}
      - {series: 'rollcall_offline{instance="cut"}', values: 1x30}
      - {series: 'rollcall_cluster_state{instance="cut",state="unknown"}', values: 1x30}
      - {series: 'rollcall_offline{instance="untrusted"}', values: 0x30}
      - {series: 'rollcall_cluster_state{instance="untrusted",state="unknown"}', values: 1x30}
      - {series: 'rollcall_probe_timestamp_seconds{instance="stuck",node="a"}', values: 0x30}
      - {series: 'rollcall_probe_timestamp_seconds{instance="stuck",node="b"}', values: 0x30}
    promql_expr_test:
      - {expr: &firing 'count by (alertname, instance) (ALERTS{alertstate="firing"})', eval_time: 1m}
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="RollcallDown",instance="dead"}', value: 1}
          - {labels: '{alertname="RollcallOffline",instance="cut"}', value: 1}
          - {labels: '{alertname="RollcallStateUnknown",instance="untrusted"}', value: 1}
          - {labels: '{alertname="RollcallStalled",instance="stuck"}', value: 1}

  - name: a missing or misnamed job is noticed
    interval: 1m
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="RollcallDown"}', value: 1}
