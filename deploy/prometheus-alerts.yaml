# Alert rules for Prometheus's rule_files. The metrics are at GET /metrics.
groups:
  - name: parley
    rules:
      - alert: ParleyTwinDrifts
        expr: parley_twin_drift_alert == 1
        for: 15m
        annotations:
          summary: "The twin of {{ $labels.twin }} agrees with its person less than it did. Ask them to look at their profile."
      - alert: ParleyVotesOrWritesFail
        expr: increase(parley_errors_total{code=~"VOTE_ERROR|SYNC_ERROR"}[15m]) >= 3
        annotations:
          summary: "Requests keep failing with {{ $labels.code }}. See /healthz and the log."
      - alert: ParleyRoomStalled
        expr: parley_room_silence_seconds > 600
        for: 1m
        annotations:
          summary: A room has been inactive for ten minutes without waiting for a person. See /healthz and the log.
      - alert: ParleyDebatesWait
        expr: parley_pass_wait_seconds > 600
        for: 1m
        annotations:
          summary: A debate has waited ten minutes for its turn. The server needs more cores or nodes.
      - alert: ParleyDeadLettersGrow
        expr: parley_dead_letters - min_over_time(parley_dead_letters[1h]) >= 3
        annotations:
          summary: Jobs are being dead-lettered. GET /ingestion says why.
      - alert: ParleyViewsLag
        expr: parley_view_lag_seconds > 300
        for: 10m
        annotations:
          summary: Mem0 or the graph is behind the journal. /healthz names an unavailable store, or an event's error code.
      - alert: ParleyNotReconciled
        expr: time() - parley_last_success_timestamp_seconds{task="reconcile"} > 3 * 3600
        for: 10m
        annotations:
          summary: No reconciliation has succeeded for three hours. See GET /ingestion.
      - alert: ParleyNeverReconciled
        expr: absent(parley_last_success_timestamp_seconds{task="reconcile"})
        for: 3h
        annotations:
          summary: No reconciliation has ever succeeded, or the server is not scraped. See GET /ingestion.
      - alert: ParleyNightMissed
        expr: time() - parley_last_success_timestamp_seconds{task=~"trim|summarise|find_names|selftest"} > 26 * 3600
        for: 10m
        annotations:
          summary: "The nightly {{ $labels.task }} has not succeeded for over a day. See GET /ingestion."
      - alert: ParleyNightNeverDone
        expr: >-
          absent(parley_last_success_timestamp_seconds{task="trim"})
          or absent(parley_last_success_timestamp_seconds{task="summarise"})
          or absent(parley_last_success_timestamp_seconds{task="find_names"})
          or absent(parley_last_success_timestamp_seconds{task="selftest"})
        for: 26h
        annotations:
          summary: "The nightly {{ $labels.task }} has never succeeded, or the server is not scraped. See GET /ingestion."
      - alert: ParleyRoutineGivenUp
        expr: parley_routine_dead_letters{task!="poll"} > 0  # a failing source is for its owner to repair
        for: 10m
        annotations:
          summary: "A job of {{ $labels.task }} was dead-lettered and has not succeeded since. GET /ingestion says why."
      - alert: ParleyLlmDown
        expr: parley_model_status{status="down"} == 1
        for: 5m
        annotations:
          summary: The LLM keeps failing, so work runs offline. Run `parley doctor`; a restart does not help.
      - alert: ParleyLlmQueueStays
        expr: parley_model_status{status="limited"} == 1
        for: 1h
        annotations:
          summary: Calls have been queueing for the LLM for an hour. Unless a large import is running, raise the provider's rate limit.
      - alert: ParleyLlmBudgetLow
        expr: (sum without (direction) (parley_model_tokens_today) - parley_model_import_tokens_today) / parley_model_budget_tokens >= 0.8
        annotations:
          summary: >-
            {{ $value | humanizePercentage }} of today's LLM budget is spent. Rooms stop using the LLM at 90%
            and chats at 100%. Wait until 00:00 UTC, or raise PARLEY_MODEL__SERVER_TOKENS_PER_DAY.
      - alert: ParleyLlmMonthlyBudgetLow
        expr: parley_model_cost_month / parley_model_budget_dollars >= 0.8
        annotations:
          summary: >-
            {{ $value | humanizePercentage }} of this month's LLM budget is spent. All use of the LLM stops at 100%,
            until the month ends or you raise PARLEY_MODEL__DOLLARS_PER_MONTH.
