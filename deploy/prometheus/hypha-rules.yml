# Alerts for clusters of Hypha nodes. docs/metrics.md describes each metric; two files test the alerts:
#   promtool test rules hypha-rules-test.yml hypha-certificates-test.yml
groups:
  - name: hypha-nodes
    rules:
      - alert: HyphaNodeDown
        expr: up{job="hypha"} == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot be scraped"
          description: "The node is down, hangs, or is cut off from Prometheus. See `hypha node ls`, and the node's log."

      - alert: HyphaNodeFenced
        expr: hypha_node_fenced == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Node {{ $labels.hypha_node_name }} is fenced"
          description: "The node sees no quorum, and starts only idempotent calls. Look for a network partition (docs/operations.md)."

      - alert: HyphaNodeStuck
        expr: hypha_task_abandoned > 0 and ignoring (code_function_name) hypha_node_stuck == 1
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "Node {{ $labels.hypha_node_name }} is stuck in {{ $labels.code_function_name }}"
          description: "Calls that did not stop hold all its processors. Restart it, unless exit-when-stuck-for does that (HYP-RUN-014)."

      - alert: HyphaNodeNotReady
        expr: hypha_node_ready == 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.hypha_node_name }} has not been ready for ten minutes"
          description: "Either a drain does not end because calls still run on the node, or it is stuck, or all other nodes refuse the node because its name is in use or its certificate is revoked or has expired. See its log."

      - alert: HyphaNodeUnreachable
        expr: sum by (hypha_node_name) (hypha_node_known{hypha_node_state="connecting"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.hypha_node_name }} cannot reach {{ $value }} of its peers"
          description: "The node tries again until it succeeds. Its log shows the reasons."

      - alert: HyphaFalseSuspicions
        expr: sum by (hypha_node_name) (increase(hypha_membership_suspicions_refuted_total[30m])) > 5
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.hypha_node_name }} suspects nodes that are alive"
          description: "The network loses packets, or one of the nodes is short of CPU or pauses for garbage collections."

      - alert: HyphaReconnecting
        expr: sum by (hypha_node_name) (increase(hypha_transport_connections_opened_total{hypha_connection_opening="reconnected"}[15m])) > 10
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.hypha_node_name }} repeatedly loses connections"
          description: "Calls on these connections end as lost. Check the network, and whether nodes restart."

  # Calls are counted by the program that spawned them, tasks by the node that ran them. So the two alerts on calls cover only
  # programs that are scraped, including clients; the two on tasks cover all tasks of the scraped nodes, whoever spawned them.
  - name: hypha-calls
    rules:
      - alert: HyphaTasksFailing
        expr: |
          sum by (code_function_name) (rate(hypha_task_ended_total{hypha_outcome=~"threw|timed_out|incompatible"}[5m]))
            / sum by (code_function_name) (rate(hypha_task_ended_total[5m])) > 0.05
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanizePercentage }} of the tasks of {{ $labels.code_function_name }} fail"
          description: "hypha_task_ended_total shows the outcomes (hypha_outcome) and the nodes."

      - alert: HyphaTasksLost
        # Tasks that ran at the last successful scrape of a node that can no longer be scraped, if the other nodes have declared a
        # node dead. A node that has drained and left loses no tasks. For the second half see HyphaAccessDenied.
        expr: |
          sum by (hypha_node_name) (last_over_time(hypha_task_active[10m]) unless on (instance) up == 1) > 0
            and on () (
              sum(increase(hypha_membership_changes_total{hypha_membership_change="dead"}[10m])) > 0
                or count(
                  (hypha_membership_changes_total{hypha_membership_change="dead"}
                      unless hypha_membership_changes_total{hypha_membership_change="dead"} offset 10m)
                    and on (instance) up offset 10m) > 0)
        labels:
          severity: critical
        annotations:
          summary: "Node {{ $labels.hypha_node_name }} died with {{ $value }} tasks"
          description: "Idempotent calls run again on other nodes. The other calls ended as `lost`, and it is unknown whether they ran."

      - alert: HyphaCallsFailing
        expr: |
          sum by (code_function_name) (rate(hypha_call_ended_total{hypha_outcome!~"succeeded|cancelled"}[5m]))
            / sum by (code_function_name) (rate(hypha_call_ended_total[5m])) > 0.05
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanizePercentage }} of the calls of {{ $labels.code_function_name }} fail"
          description: "hypha_call_ended_total shows the outcomes (hypha_outcome); traces show the nodes."

      - alert: HyphaCallsLost
        expr: sum by (code_function_name) (increase(hypha_call_ended_total{hypha_outcome=~"lost|poisoned"}[10m])) > 0
        labels:
          severity: critical
        annotations:
          summary: "Calls of {{ $labels.code_function_name }} were lost with their nodes"
          description: "It is unknown whether they ran. A `poisoned` call was lost with three nodes, one after the other: do not run it again before you know why."

      - alert: HyphaTasksRejected
        expr: sum by (hypha_node_name) (rate(hypha_task_ended_total{hypha_outcome="rejected"}[5m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.hypha_node_name }} rejects calls"
          description: "Its queue is full. Add nodes, or raise concurrency or queue-length."

      - alert: HyphaQueueLong
        expr: hypha_task_queued > hypha_task_limit
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} tasks wait on node {{ $labels.hypha_node_name }}"
          description: "More tasks wait than may run at the same time. Add nodes, or look for tasks that run too long."

      - alert: HyphaQueueTimeHigh
        expr: histogram_quantile(0.99, sum by (hypha_node_name, le) (rate(hypha_task_queue_duration_seconds_bucket[5m]))) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "1 % of tasks wait longer than a second on node {{ $labels.hypha_node_name }}"
          description: "The node has too few slots or processors for the calls that it receives."

      - alert: HyphaCreditStalls
        expr: sum by (hypha_node_name) (rate(hypha_transport_credit_stalls_total[5m])) > 10
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.hypha_node_name }} waits for slow receivers"
          description: "Other nodes process calls or data more slowly than this node sends them."

  - name: hypha-security
    rules:
      # The remaining time of a certificate, in the first hour after it replaced another one: the remaining time has jumped.
      - record: hypha:security_certificate_replaced_days
        expr: |
          hypha_security_certificate_remaining_days
            and abs(hypha_security_certificate_remaining_days - hypha_security_certificate_remaining_days offset 1h) > 0.1

      # What was left of a certificate when it was new, or when it was first seen. This rule remembers its own result,
      # because Prometheus may not keep the data of a certificate's whole lifetime.
      - record: hypha:security_certificate_lifetime_days
        expr: |
          hypha:security_certificate_replaced_days
            or last_over_time(hypha:security_certificate_lifetime_days[7d]) >= hypha_security_certificate_remaining_days
            or hypha_security_certificate_remaining_days

      - alert: HyphaCertificateEnds
        # Nodes that renew their certificates themselves do so when between a third and 23% of the lifetime is left.
        expr: |
          hypha_security_certificate_remaining_days < 14
            and hypha_security_certificate_remaining_days < 0.2 * hypha:security_certificate_lifetime_days
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The certificate of node {{ $labels.hypha_node_name }} expires in {{ $value | printf "%.1f" }} days'
          description: "Renew it: `hypha cert renew` (docs/certificates.md)."

      - alert: HyphaCertificateEndsSoon
        expr: |
          hypha_security_certificate_remaining_days < 2
            and hypha_security_certificate_remaining_days < 0.1 * hypha:security_certificate_lifetime_days
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: 'The certificate of node {{ $labels.hypha_node_name }} expires in {{ $value | printf "%.1f" }} days'
          description: "Peers refuse the node from then on. Renew it: `hypha cert renew` (docs/certificates.md)."

      - alert: HyphaAccessDenied
        # A count is not reported before its first increment, so it begins above 0, and `increase` omits that. The second half
        # finds counts that did not exist ten minutes ago.
        expr: |
          sum by (hypha_node_name, hypha_security_rule) (increase(hypha_security_denials_total[10m])) > 10
            or sum by (hypha_node_name, hypha_security_rule) (
              (hypha_security_denials_total unless hypha_security_denials_total offset 10m)
                and on (instance) up offset 10m) > 10
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.hypha_node_name }} denies calls by the rule '{{ $labels.hypha_security_rule }}'"
          description: "A caller tries something that the policy does not allow, or the policy lacks a rule. See the node's log."

      - alert: HyphaPeersRefused
        # Without nodes that left or did not answer in time, because a node that was paused refuses many of these.
        expr: |
          sum by (hypha_node_name, error_type) (increase(hypha_security_connections_refused_total{error_type!~"HYP-NET-00[28]"}[10m])) > 10
            or sum by (hypha_node_name, error_type) (
              (hypha_security_connections_refused_total{error_type!~"HYP-NET-00[28]"}
                  unless hypha_security_connections_refused_total offset 10m)
                and on (instance) up offset 10m) > 10
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.hypha_node_name }} refuses connections: {{ $labels.error_type }}"
          description: "docs/errors has a page for the code. Possible causes: a port scanner, a wrong certificate, or a node of another cluster."

  - name: hypha-jvm
    rules:
      - alert: HyphaMemoryTight
        # The largest pool is the memory that live data can use: the whole heap with G1 and ZGC, whose pools share it, and the old
        # generation with other collectors.
        expr: |
          sum by (instance) (jvm_memory_used_after_last_gc_bytes{jvm_memory_type="heap"})
            / max by (instance) (jvm_memory_limit_bytes{jvm_memory_type="heap"}) > 0.9
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its heap in use after garbage collections"
          description: "Raise -Xmx, lower concurrency, or look for a leak."

  - name: hypha-coordination
    rules:
      - alert: HyphaNoLeader
        expr: min by (hypha_node_name) (hypha_coordination_leader_known) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Node {{ $labels.hypha_node_name }} knows no leader of a consensus group"
          description: "Locks and registers need a majority. 'hypha coordination status' shows who is missing."

      - alert: HyphaFrequentElections
        expr: max by (hypha_node_name) (increase(hypha_coordination_elections_total[15m])) > 5
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.hypha_node_name }} sees frequent elections"
          description: "Look for pauses, slow disks or lost packets, or raise coordination.election-timeout."

      - alert: HyphaSlowCommits
        expr: rate(hypha_coordination_commit_duration_seconds_sum[5m]) / rate(hypha_coordination_commit_duration_seconds_count[5m]) > 0.25
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Commits on node {{ $labels.hypha_node_name }} take more than 250 ms"
          description: "Check the disks of coordination.folder, and the network between the members."

      - alert: HyphaReplicaLags
        expr: max by (hypha_node_name) (hypha_coordination_lag) > 1000
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A replica on node {{ $labels.hypha_node_name }} is far behind"
          description: "Check its disk, and that the leader can reach its coordination.listen."

      - alert: HyphaLogLarge
        expr: max by (hypha_node_name) (hypha_coordination_log_size_bytes) > 500e6
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "A consensus group takes more than 500 MB on node {{ $labels.hypha_node_name }}"
          description: "Its snapshots fail, or its registers hold too much. See the log of the node."

      - alert: HyphaSpaceFull
        expr: max by (hypha_node_name) (hypha_coordination_space_largest_bytes) > 40e6
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "A space of registers on node {{ $labels.hypha_node_name }} is near its limit"
          description: "'hypha coordination spaces' names it. Writes are refused at 48 MB."

      - alert: HyphaReplicasUnchecked
        expr: hypha_coordination_checks_failing > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.hypha_node_name }} cannot confirm that its replicas agree"
          description: "'hypha coordination check' names the replica."

      - alert: HyphaReplicaWithdrew
        expr: increase(hypha_coordination_withdrawals_total[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: "A replica on node {{ $labels.hypha_node_name }} was wrong, and reloads"
          description: "It heals by itself. Check the memory and the disk of the machine."

      - alert: HyphaLocksLost
        expr: increase(hypha_coordination_locks_lost_total[15m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.hypha_node_name }} has lost locks"
          description: "It paused or had no quorum for longer than their TTL. Its log names them."

  - name: hypha-rollouts
    rules:
      - alert: HyphaRolloutFailed
        expr: increase(hypha_rollout_tasks_failed_total[15m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "A task of a rollout has failed on node {{ $labels.hypha_node_name }}"
          description: "It waits for a retry or a rollback. See 'hypha plan ls'."

      - alert: HyphaRollbackFailed
        expr: increase(hypha_rollout_rollbacks_failed_total[1h]) > 0
        labels:
          severity: critical
        annotations:
          summary: "A rollback has stopped half way on node {{ $labels.hypha_node_name }}"
          description: "'hypha plan status' says what was restored."

  - name: hypha-durable
    rules:
      - alert: HyphaDurableCallsWait
        expr: max by (job) (hypha_durable_oldest_due_seconds) > 300
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Durable calls wait for a worker"
          description: "'hypha durable ls --state queued' says why."

      - alert: HyphaDurableCallsFailed
        expr: max by (job) (hypha_durable_dead_letters) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Durable calls have failed"
          description: "They stay until they are retried. See 'hypha durable ls --state failed'."

      - alert: HyphaDurableCallsBlocked
        expr: sum by (job) (increase(hypha_durable_runs_total{hypha_outcome="blocked"}[15m])) > 0
        for: 20m
        labels:
          severity: warning
        annotations:
          summary: "Durable calls do not fit the deployed code"
          description: "The workers' logs name them, with HYP-DUR-021 or HYP-DUR-019."

      - alert: HyphaDurableStoreDown
        expr: hypha_durable_store_up == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "Node {{ $labels.hypha_node_name }} cannot use the store of durable calls"
          description: "Its log has the cause. Calls continue when the store is back."

  - name: hypha-jobs
    rules:
      - alert: HyphaStreamFailed
        expr: max by (job, hypha_job_name) (hypha_stream_failed) > 0
        labels:
          severity: critical
        annotations:
          summary: "Stream {{ $labels.hypha_job_name }} has failed"
          description: "'hypha job status' has the cause. Resume the job, or cancel it."

      # Nobody needs to run a graph job again, so this ends after an hour.
      - alert: HyphaGraphJobFailed
        expr: >-
          max by (job, hypha_job_name) (hypha_graph_failed) > 0
          unless min by (job, hypha_job_name) (min_over_time(hypha_graph_failed[1h]) and hypha_graph_failed offset 1h) > 0
        labels:
          severity: warning
        annotations:
          summary: "Graph job {{ $labels.hypha_job_name }} has failed"
          description: "'hypha job status' has the cause."

      - alert: HyphaJobWaits
        expr: max by (job, hypha_job_name) (hypha_stream_waiting or hypha_graph_waiting) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Job {{ $labels.hypha_job_name }} waits for workers"
          description: "'hypha job status' says what it lacks."

      - alert: HyphaStreamStalled
        expr: max by (job, hypha_job_name) (hypha_stream_results_waiting > 0 and changes(hypha_stream_results[15m]) == 0)
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: "Stream {{ $labels.hypha_job_name }} publishes no results"
          description: "'hypha job status' says what it waits for, such as a sink or a store."

      - alert: HyphaCheckpointOld
        expr: max by (job, hypha_job_name) (hypha_stream_checkpoint_age_seconds) > 900
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Stream {{ $labels.hypha_job_name }} has no checkpoint of the last 15 minutes"
          description: "A step hangs, or the store fails. 'hypha job status' says which."

      - alert: HyphaLateEvents
        expr: >-
          max by (job, hypha_job_name) (delta(hypha_stream_late[15m])) > 0
          or (max by (job, hypha_job_name) (hypha_stream_late) > 0
          unless max by (job, hypha_job_name) (last_over_time(hypha_stream_late[1h] offset 15m)))
        labels:
          severity: warning
        annotations:
          summary: "Stream {{ $labels.hypha_job_name }} gets late events"
          description: "They are in no window. Allow more disorder, or find the slow producer."
