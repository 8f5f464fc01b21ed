# promtool test rules hypha-rules-test.yml hypha-certificates-test.yml
rule_files:
  - hypha-rules.yml

evaluation_interval: 1m

tests:
  - name: a node that is stuck, and one that has processors left
    interval: 1m
    input_series:
      - series: 'hypha_node_stuck{hypha_node_name="a"}'
        values: "0 1x5"
      - series: 'hypha_task_abandoned{hypha_node_name="a", code_function_name="Pdf.render"}'
        values: "1 2x5"
      - series: 'hypha_node_stuck{hypha_node_name="b"}'
        values: "0x6"
      - series: 'hypha_task_abandoned{hypha_node_name="b", code_function_name="Pdf.render"}'
        values: "1x6"
    alert_rule_test:
      - eval_time: 2m
        alertname: HyphaNodeStuck
        exp_alerts:
          - exp_labels: {severity: critical, hypha_node_name: a, code_function_name: Pdf.render}
            exp_annotations:
              summary: "Node a is stuck in Pdf.render"
              description: "Calls that did not stop hold all its processors. Restart it, unless exit-when-stuck-for does that (HYP-RUN-014)."

  - name: a node that is down, one that is fenced, one that drains for ever
    interval: 1m
    input_series:
      - series: 'up{job="hypha", instance="a:9464"}'
        values: "1 1 0x20"
      - series: 'hypha_node_fenced{hypha_node_name="b"}'
        values: "0 0 1x20"
      - series: 'hypha_node_ready{hypha_node_name="c"}'
        values: "1 1 0x20"
      - series: 'hypha_node_known{hypha_node_name="b", hypha_node_state="connecting"}'
        values: "0 0 2x20"
    alert_rule_test:
      - eval_time: 2m
        alertname: HyphaNodeDown
        exp_alerts: []
      - eval_time: 4m
        alertname: HyphaNodeDown
        exp_alerts:
          - exp_labels: {severity: critical, job: hypha, instance: "a:9464"}
            exp_annotations:
              summary: "a:9464 cannot be scraped"
              description: "The node is down, hangs, or is cut off from Prometheus. See `hypha node ls`, and the node's log."
      - eval_time: 4m
        alertname: HyphaNodeFenced
        exp_alerts:
          - exp_labels: {severity: critical, hypha_node_name: b}
            exp_annotations:
              summary: "Node b is fenced"
              description: "The node sees no quorum, and starts only idempotent calls. Look for a network partition (docs/operations.md)."
      - eval_time: 5m
        alertname: HyphaNodeNotReady
        exp_alerts: []
      - eval_time: 15m
        alertname: HyphaNodeNotReady
        exp_alerts:
          - exp_labels: {severity: warning, hypha_node_name: c}
            exp_annotations:
              summary: "Node c has not been ready for ten minutes"
              description: "Either a drain does not end because calls still run on the node, or it is stuck, or all other nodes refuse the node because its name is in use or its certificate is revoked or has expired. See its log."
      - eval_time: 9m
        alertname: HyphaNodeUnreachable
        exp_alerts:
          - exp_labels: {severity: warning, hypha_node_name: b}
            exp_annotations:
              summary: "Node b cannot reach 2 of its peers"
              description: "The node tries again until it succeeds. Its log shows the reasons."

  - name: calls that fail, and calls that are lost
    interval: 1m
    input_series:
      - series: 'hypha_call_ended_total{code_function_name="shop.Cart.total", hypha_outcome="succeeded", hypha_node_name="a"}'
        values: "0+80x30"
      - series: 'hypha_call_ended_total{code_function_name="shop.Cart.total", hypha_outcome="threw", hypha_node_name="a"}'
        values: "0+20x30"
      - series: 'hypha_call_ended_total{code_function_name="shop.Stock.take", hypha_outcome="succeeded", hypha_node_name="a"}'
        values: "0+100x30"
      - series: 'hypha_call_ended_total{code_function_name="shop.Stock.take", hypha_outcome="cancelled", hypha_node_name="a"}'
        values: "0+50x30"
      - series: 'hypha_call_ended_total{code_function_name="shop.Stock.take", hypha_outcome="lost", hypha_node_name="a"}'
        values: "0x10 1x20"
    alert_rule_test:
      - eval_time: 12m
        alertname: HyphaCallsFailing
        exp_alerts:
          - exp_labels: {severity: warning, code_function_name: shop.Cart.total}
            exp_annotations:
              summary: "20% of the calls of shop.Cart.total fail"
              description: "hypha_call_ended_total shows the outcomes (hypha_outcome); traces show the nodes."
      - eval_time: 8m
        alertname: HyphaCallsLost
        exp_alerts: []
      - eval_time: 12m
        alertname: HyphaCallsLost
        exp_alerts:
          - exp_labels: {severity: critical, code_function_name: shop.Stock.take}
            exp_annotations:
              summary: "Calls of shop.Stock.take were lost with their nodes"
              description: "It is unknown whether they ran. A `poisoned` call was lost with three nodes, one after the other: do not run it again before you know why."

  - name: what clients spawn, who are not scraped
    interval: 1m
    input_series:
      - series: 'hypha_task_ended_total{code_function_name="shop.Cart.total", hypha_outcome="succeeded", hypha_node_name="a"}'
        values: "0+80x30"
      - series: 'hypha_task_ended_total{code_function_name="shop.Cart.total", hypha_outcome="threw", hypha_node_name="a"}'
        values: "0+20x30"
      - series: 'hypha_task_ended_total{code_function_name="shop.Stock.take", hypha_outcome="succeeded", hypha_node_name="a"}'
        values: "0+80x30"
      - series: 'hypha_task_ended_total{code_function_name="shop.Stock.take", hypha_outcome="moved", hypha_node_name="a"}'
        values: "0+20x30"
    alert_rule_test:
      - eval_time: 12m
        alertname: HyphaTasksFailing
        exp_alerts:
          - exp_labels: {severity: warning, code_function_name: shop.Cart.total}
            exp_annotations:
              summary: "20% of the tasks of shop.Cart.total fail"
              description: "hypha_task_ended_total shows the outcomes (hypha_outcome) and the nodes."

  - name: a node that dies with tasks, while an idle one dies too
    interval: 1m
    input_series:
      - series: 'up{job="hypha", instance="a"}'
        values: "1x30"
      - series: 'up{job="hypha", instance="b"}'
        values: "1x10 0x20"
      - series: 'up{job="hypha", instance="c"}'
        values: "1x10 _x20"
      - series: 'hypha_task_active{instance="a", hypha_node_name="a"}'
        values: "5x30"
      - series: 'hypha_task_active{instance="b", hypha_node_name="b"}'
        values: "3x10 _x20"
      - series: 'hypha_task_active{instance="c", hypha_node_name="c"}'
        values: "0x10 _x20"
      - series: 'hypha_membership_changes_total{instance="a", hypha_node_name="a", hypha_membership_change="dead"}'
        values: "_x11 1x20"
    alert_rule_test:
      - eval_time: 9m
        alertname: HyphaTasksLost
        exp_alerts: []
      - eval_time: 13m
        alertname: HyphaTasksLost
        exp_alerts:
          - exp_labels: {severity: critical, hypha_node_name: b}
            exp_annotations:
              summary: "Node b died with 3 tasks"
              description: "Idempotent calls run again on other nodes. The other calls ended as `lost`, and it is unknown whether they ran."

  - name: a node that leaves in good order, with tasks at its last scrape
    interval: 1m
    input_series:
      - series: 'up{job="hypha", instance="a"}'
        values: "1x30"
      - series: 'up{job="hypha", instance="b"}'
        values: "1x10 0x20"
      - series: 'hypha_task_active{instance="b", hypha_node_name="b"}'
        values: "3x10 _x20"
      - series: 'hypha_membership_changes_total{instance="a", hypha_node_name="a", hypha_membership_change="left"}'
        values: "_x11 1x20"
    alert_rule_test:
      - eval_time: 13m
        alertname: HyphaTasksLost
        exp_alerts: []

  - name: a node with too much to do
    interval: 1m
    input_series:
      - series: 'hypha_task_queued{hypha_node_name="a"}'
        values: "50x30"
      - series: 'hypha_task_limit{hypha_node_name="a"}'
        values: "8x30"
      - series: 'hypha_task_queued{hypha_node_name="b"}'
        values: "4x30"
      - series: 'hypha_task_limit{hypha_node_name="b"}'
        values: "8x30"
      - series: 'hypha_task_ended_total{hypha_node_name="a", hypha_outcome="rejected"}'
        values: "0+3x30"
      - series: 'hypha_task_queue_duration_seconds_bucket{hypha_node_name="a", le="1.0"}'
        values: "0+10x30"
      - series: 'hypha_task_queue_duration_seconds_bucket{hypha_node_name="a", le="2.5"}'
        values: "0+100x30"
      - series: 'hypha_task_queue_duration_seconds_bucket{hypha_node_name="a", le="+Inf"}'
        values: "0+100x30"
      - series: 'hypha_transport_credit_stalls_total{hypha_node_name="a"}'
        values: "0+1200x30"
    alert_rule_test:
      - eval_time: 10m
        alertname: HyphaQueueLong
        exp_alerts:
          - exp_labels: {severity: warning, hypha_node_name: a}
            exp_annotations:
              summary: "50 tasks wait on node a"
              description: "More tasks wait than may run at the same time. Add nodes, or look for tasks that run too long."
      - eval_time: 10m
        alertname: HyphaTasksRejected
        exp_alerts:
          - exp_labels: {severity: warning, hypha_node_name: a}
            exp_annotations:
              summary: "Node a rejects calls"
              description: "Its queue is full. Add nodes, or raise concurrency or queue-length."
      - eval_time: 20m
        alertname: HyphaQueueTimeHigh
        exp_alerts:
          - exp_labels: {severity: warning, hypha_node_name: a}
            exp_annotations:
              summary: "1 % of tasks wait longer than a second on node a"
              description: "The node has too few slots or processors for the calls that it receives."
      - eval_time: 20m
        alertname: HyphaCreditStalls
        exp_alerts:
          - exp_labels: {severity: warning, hypha_node_name: a}
            exp_annotations:
              summary: "Node a waits for slow receivers"
              description: "Other nodes process calls or data more slowly than this node sends them."

  - name: membership and connections that flap
    interval: 1m
    input_series:
      - series: 'hypha_membership_suspicions_refuted_total{hypha_node_name="a"}'
        values: "0+1x40"
      - series: 'hypha_transport_connections_opened_total{hypha_node_name="a", hypha_connection_opening="reconnected"}'
        values: "0+2x40"
      - series: 'hypha_transport_connections_opened_total{hypha_node_name="a", hypha_connection_opening="renewed"}'
        values: "0+50x40"
    alert_rule_test:
      - eval_time: 30m
        alertname: HyphaFalseSuspicions
        exp_alerts:
          - exp_labels: {severity: warning, hypha_node_name: a}
            exp_annotations:
              summary: "Node a suspects nodes that are alive"
              description: "The network loses packets, or one of the nodes is short of CPU or pauses for garbage collections."
      - eval_time: 30m
        alertname: HyphaReconnecting
        exp_alerts:
          - exp_labels: {severity: warning, hypha_node_name: a}
            exp_annotations:
              summary: "Node a repeatedly loses connections"
              description: "Calls on these connections end as lost. Check the network, and whether nodes restart."

  - name: policies, strangers, and who was paused
    interval: 1m
    input_series:
      - series: 'up{job="hypha", instance="a"}'
        values: "1x30"
      - series: 'hypha_security_denials_total{instance="a", hypha_node_name="a", hypha_security_rule="no-salaries"}'
        values: "0+5x30"
      - series: 'hypha_security_denials_total{instance="a", hypha_node_name="a", hypha_security_rule="all at once"}'
        values: "_x11 500x20"
      - series: 'hypha_security_connections_refused_total{instance="a", hypha_node_name="a", error_type="HYP-SEC-014"}'
        values: "0+5x30"
      - series: 'hypha_security_connections_refused_total{instance="a", hypha_node_name="a", error_type="HYP-NET-002"}'
        values: "_x11 500x20"
      - series: 'hypha_security_connections_refused_total{instance="a", hypha_node_name="a", error_type="HYP-NET-008"}'
        values: "_x11 500+9x20"
      - series: 'hypha_security_connections_refused_total{instance="a", hypha_node_name="a", error_type="HYP-NET-009"}'
        values: "_x11 500x20"
    alert_rule_test:
      - eval_time: 15m
        alertname: HyphaAccessDenied
        exp_alerts:
          - exp_labels: {severity: warning, hypha_node_name: a, hypha_security_rule: no-salaries}
            exp_annotations:
              summary: "Node a denies calls by the rule 'no-salaries'"
              description: "A caller tries something that the policy does not allow, or the policy lacks a rule. See the node's log."
          - exp_labels: {severity: warning, hypha_node_name: a, hypha_security_rule: all at once}
            exp_annotations:
              summary: "Node a denies calls by the rule 'all at once'"
              description: "A caller tries something that the policy does not allow, or the policy lacks a rule. See the node's log."
      - eval_time: 15m
        alertname: HyphaPeersRefused
        exp_alerts:
          - exp_labels: {severity: warning, hypha_node_name: a, error_type: HYP-SEC-014}
            exp_annotations:
              summary: "Node a refuses connections: HYP-SEC-014"
              description: "docs/errors has a page for the code. Possible causes: a port scanner, a wrong certificate, or a node of another cluster."
          - exp_labels: {severity: warning, hypha_node_name: a, error_type: HYP-NET-009}
            exp_annotations:
              summary: "Node a refuses connections: HYP-NET-009"
              description: "docs/errors has a page for the code. Possible causes: a port scanner, a wrong certificate, or a node of another cluster."

  - name: a heap that is nearly full
    interval: 1m
    input_series:
      - series: 'jvm_memory_used_after_last_gc_bytes{instance="a", jvm_memory_type="heap", jvm_memory_pool_name="old"}'
        values: "95x20"
      - series: 'jvm_memory_limit_bytes{instance="a", jvm_memory_type="heap", jvm_memory_pool_name="old"}'
        values: "100x20"
    alert_rule_test:
      - eval_time: 10m
        alertname: HyphaMemoryTight
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "a has 95% of its heap in use after garbage collections"
              description: "Raise -Xmx, lower concurrency, or look for a leak."

  - name: heaps whose pools share one limit, as ZGC's, and a full old generation beside a young one
    interval: 1m
    input_series:
      - series: 'jvm_memory_used_after_last_gc_bytes{instance="z", jvm_memory_type="heap", jvm_memory_pool_name="ZGC Old Generation"}'
        values: "95x20"
      - series: 'jvm_memory_used_after_last_gc_bytes{instance="z", jvm_memory_type="heap", jvm_memory_pool_name="ZGC Young Generation"}'
        values: "0x20"
      - series: 'jvm_memory_limit_bytes{instance="z", jvm_memory_type="heap", jvm_memory_pool_name="ZGC Old Generation"}'
        values: "100x20"
      - series: 'jvm_memory_limit_bytes{instance="z", jvm_memory_type="heap", jvm_memory_pool_name="ZGC Young Generation"}'
        values: "100x20"
      - series: 'jvm_memory_used_after_last_gc_bytes{instance="s", jvm_memory_type="heap", jvm_memory_pool_name="Tenured Gen"}'
        values: "64x20"
      - series: 'jvm_memory_limit_bytes{instance="s", jvm_memory_type="heap", jvm_memory_pool_name="Tenured Gen"}'
        values: "66x20"
      - series: 'jvm_memory_limit_bytes{instance="s", jvm_memory_type="heap", jvm_memory_pool_name="Eden Space"}'
        values: "27x20"
    alert_rule_test:
      - eval_time: 10m
        alertname: HyphaMemoryTight
        exp_alerts:
          - exp_labels: {severity: warning, instance: z}
            exp_annotations:
              summary: "z has 95% of its heap in use after garbage collections"
              description: "Raise -Xmx, lower concurrency, or look for a leak."
          - exp_labels: {severity: warning, instance: s}
            exp_annotations:
              summary: "s has 96.97% of its heap in use after garbage collections"
              description: "Raise -Xmx, lower concurrency, or look for a leak."

  - name: HyphaNoLeader fires for node a, and not for b
    interval: 1m
    input_series:
      - series: 'hypha_coordination_leader_known{hypha_node_name="a"}'
        values: "0x20"
      - series: 'hypha_coordination_leader_known{hypha_node_name="b"}'
        values: "1x20"
    alert_rule_test:
      - eval_time: 15m
        alertname: HyphaNoLeader
        exp_alerts:
          - exp_labels: {severity: critical, hypha_node_name: a}
            exp_annotations:
              summary: "Node a knows no leader of a consensus group"
              description: "Locks and registers need a majority. 'hypha coordination status' shows who is missing."

  - name: HyphaFrequentElections fires for node a, and not for b
    interval: 1m
    input_series:
      - series: 'hypha_coordination_elections_total{hypha_node_name="a"}'
        values: "0+1x20"
      - series: 'hypha_coordination_elections_total{hypha_node_name="b"}'
        values: "1x20"
    alert_rule_test:
      - eval_time: 15m
        alertname: HyphaFrequentElections
        exp_alerts:
          - exp_labels: {severity: warning, hypha_node_name: a}
            exp_annotations:
              summary: "Node a sees frequent elections"
              description: "Look for pauses, slow disks or lost packets, or raise coordination.election-timeout."

  - name: HyphaSlowCommits fires for node a, and not for b
    interval: 1m
    input_series:
      - series: 'hypha_coordination_commit_duration_seconds_sum{hypha_node_name="a"}'
        values: "0+50x20"
      - series: 'hypha_coordination_commit_duration_seconds_sum{hypha_node_name="b"}'
        values: "0+1x20"
      - series: 'hypha_coordination_commit_duration_seconds_count{hypha_node_name="a"}'
        values: "0+100x20"
      - series: 'hypha_coordination_commit_duration_seconds_count{hypha_node_name="b"}'
        values: "0+100x20"
    alert_rule_test:
      - eval_time: 15m
        alertname: HyphaSlowCommits
        exp_alerts:
          - exp_labels: {severity: warning, hypha_node_name: a}
            exp_annotations:
              summary: "Commits on node a take more than 250 ms"
              description: "Check the disks of coordination.folder, and the network between the members."

  - name: HyphaReplicaLags fires for node a, and not for b
    interval: 1m
    input_series:
      - series: 'hypha_coordination_lag{hypha_node_name="a"}'
        values: "5000x20"
      - series: 'hypha_coordination_lag{hypha_node_name="b"}'
        values: "3x20"
    alert_rule_test:
      - eval_time: 15m
        alertname: HyphaReplicaLags
        exp_alerts:
          - exp_labels: {severity: warning, hypha_node_name: a}
            exp_annotations:
              summary: "A replica on node a is far behind"
              description: "Check its disk, and that the leader can reach its coordination.listen."

  - name: HyphaLogLarge fires for node a, and not for b
    interval: 1m
    input_series:
      - series: 'hypha_coordination_log_size_bytes{hypha_node_name="a"}'
        values: "600000000x20"
      - series: 'hypha_coordination_log_size_bytes{hypha_node_name="b"}'
        values: "20000000x20"
    alert_rule_test:
      - eval_time: 15m
        alertname: HyphaLogLarge
        exp_alerts:
          - exp_labels: {severity: warning, hypha_node_name: a}
            exp_annotations:
              summary: "A consensus group takes more than 500 MB on node a"
              description: "Its snapshots fail, or its registers hold too much. See the log of the node."

  - name: HyphaSpaceFull fires for node a, and not for b
    interval: 1m
    input_series:
      - series: 'hypha_coordination_space_largest_bytes{hypha_node_name="a"}'
        values: "45000000x20"
      - series: 'hypha_coordination_space_largest_bytes{hypha_node_name="b"}'
        values: "20000000x20"
    alert_rule_test:
      - eval_time: 15m
        alertname: HyphaSpaceFull
        exp_alerts:
          - exp_labels: {severity: warning, hypha_node_name: a}
            exp_annotations:
              summary: "A space of registers on node a is near its limit"
              description: "'hypha coordination spaces' names it. Writes are refused at 48 MB."

  - name: HyphaReplicasUnchecked fires for node a, and not for b
    interval: 1m
    input_series:
      - series: 'hypha_coordination_checks_failing{hypha_node_name="a"}'
        values: "1x20"
      - series: 'hypha_coordination_checks_failing{hypha_node_name="b"}'
        values: "0x20"
    alert_rule_test:
      - eval_time: 15m
        alertname: HyphaReplicasUnchecked
        exp_alerts:
          - exp_labels: {severity: warning, hypha_node_name: a}
            exp_annotations:
              summary: "Node a cannot confirm that its replicas agree"
              description: "'hypha coordination check' names the replica."

  - name: HyphaReplicaWithdrew fires for node a, and not for b
    interval: 1m
    input_series:
      - series: 'hypha_coordination_withdrawals_total{hypha_node_name="a"}'
        values: "0 0 1x20"
      - series: 'hypha_coordination_withdrawals_total{hypha_node_name="b"}'
        values: "0x20"
    alert_rule_test:
      - eval_time: 15m
        alertname: HyphaReplicaWithdrew
        exp_alerts:
          - exp_labels: {severity: warning, hypha_node_name: a}
            exp_annotations:
              summary: "A replica on node a was wrong, and reloads"
              description: "It heals by itself. Check the memory and the disk of the machine."

  - name: HyphaLocksLost fires for node a, and not for b
    interval: 1m
    input_series:
      - series: 'hypha_coordination_locks_lost_total{hypha_node_name="a"}'
        values: "0 0 0 2x20"
      - series: 'hypha_coordination_locks_lost_total{hypha_node_name="b"}'
        values: "0x20"
    alert_rule_test:
      - eval_time: 15m
        alertname: HyphaLocksLost
        exp_alerts:
          - exp_labels: {severity: warning, hypha_node_name: a}
            exp_annotations:
              summary: "Node a has lost locks"
              description: "It paused or had no quorum for longer than their TTL. Its log names them."

  - name: HyphaRolloutFailed fires for node a, and not for b
    interval: 1m
    input_series:
      - series: 'hypha_rollout_tasks_failed_total{hypha_node_name="a"}'
        values: "0 0 0 1x20"
      - series: 'hypha_rollout_tasks_failed_total{hypha_node_name="b"}'
        values: "0x20"
    alert_rule_test:
      - eval_time: 15m
        alertname: HyphaRolloutFailed
        exp_alerts:
          - exp_labels: {severity: warning, hypha_node_name: a}
            exp_annotations:
              summary: "A task of a rollout has failed on node a"
              description: "It waits for a retry or a rollback. See 'hypha plan ls'."

  - name: HyphaRollbackFailed fires for node a, and not for b
    interval: 1m
    input_series:
      - series: 'hypha_rollout_rollbacks_failed_total{hypha_node_name="a"}'
        values: "0 0 0 1x20"
      - series: 'hypha_rollout_rollbacks_failed_total{hypha_node_name="b"}'
        values: "0x20"
    alert_rule_test:
      - eval_time: 15m
        alertname: HyphaRollbackFailed
        exp_alerts:
          - exp_labels: {severity: critical, hypha_node_name: a}
            exp_annotations:
              summary: "A rollback has stopped half way on node a"
              description: "'hypha plan status' says what was restored."

  - name: HyphaDurableCallsWait fires for a, and not for b
    interval: 1m
    input_series:
      - series: 'hypha_durable_oldest_due_seconds{job="a"}'
        values: "400x20"
      - series: 'hypha_durable_oldest_due_seconds{job="b"}'
        values: "5x20"
    alert_rule_test:
      - eval_time: 15m
        alertname: HyphaDurableCallsWait
        exp_alerts:
          - exp_labels: {severity: warning, job: a}
            exp_annotations:
              summary: "Durable calls wait for a worker"
              description: "'hypha durable ls --state queued' says why."

  - name: HyphaDurableCallsFailed fires for a, and not for b
    interval: 1m
    input_series:
      - series: 'hypha_durable_dead_letters{job="a"}'
        values: "2x20"
      - series: 'hypha_durable_dead_letters{job="b"}'
        values: "0x20"
    alert_rule_test:
      - eval_time: 15m
        alertname: HyphaDurableCallsFailed
        exp_alerts:
          - exp_labels: {severity: warning, job: a}
            exp_annotations:
              summary: "Durable calls have failed"
              description: "They stay until they are retried. See 'hypha durable ls --state failed'."

  - name: HyphaDurableCallsBlocked fires for a, and not for b
    interval: 1m
    input_series:
      - series: 'hypha_durable_runs_total{job="a",hypha_outcome="blocked"}'
        values: "0+1x40"
      - series: 'hypha_durable_runs_total{job="b",hypha_outcome="blocked"}'
        values: "0 5x40"
    alert_rule_test:
      - eval_time: 30m
        alertname: HyphaDurableCallsBlocked
        exp_alerts:
          - exp_labels: {severity: warning, job: a}
            exp_annotations:
              summary: "Durable calls do not fit the deployed code"
              description: "The workers' logs name them, with HYP-DUR-021 or HYP-DUR-019."

  - name: HyphaDurableStoreDown fires for a, and not for b
    interval: 1m
    input_series:
      - series: 'hypha_durable_store_up{hypha_node_name="a"}'
        values: "0x20"
      - series: 'hypha_durable_store_up{hypha_node_name="b"}'
        values: "1x20"
    alert_rule_test:
      - eval_time: 15m
        alertname: HyphaDurableStoreDown
        exp_alerts:
          - exp_labels: {severity: critical, hypha_node_name: a}
            exp_annotations:
              summary: "Node a cannot use the store of durable calls"
              description: "Its log has the cause. Calls continue when the store is back."

  - name: HyphaStreamFailed begins and ends, and spares a healthy job
    interval: 1m
    input_series:
      - series: 'hypha_stream_failed{job="hypha", hypha_job_name="views"}'
        values: "0x9 1x30 0x60"
      - series: 'hypha_stream_failed{job="hypha", hypha_job_name="healthy"}'
        values: "0x100"
    alert_rule_test:
      - eval_time: 15m
        alertname: HyphaStreamFailed
        exp_alerts:
          - exp_labels: {severity: critical, job: hypha, hypha_job_name: views}
            exp_annotations:
              summary: "Stream views has failed"
              description: "'hypha job status' has the cause. Resume the job, or cancel it."
      - eval_time: 50m
        alertname: HyphaStreamFailed
        exp_alerts: []

  - name: HyphaGraphJobFailed begins and ends, and spares a healthy job
    interval: 1m
    input_series:
      - series: 'hypha_graph_failed{job="hypha", hypha_job_name="views"}'
        values: "_x9 1x90"
      - series: 'hypha_graph_failed{job="hypha", hypha_job_name="healthy"}'
        values: "0x100"
    alert_rule_test:
      - eval_time: 15m
        alertname: HyphaGraphJobFailed
        exp_alerts:
          - exp_labels: {severity: warning, job: hypha, hypha_job_name: views}
            exp_annotations:
              summary: "Graph job views has failed"
              description: "'hypha job status' has the cause."
      - eval_time: 80m
        alertname: HyphaGraphJobFailed
        exp_alerts: []

  - name: HyphaJobWaits begins and ends, and spares a healthy job
    interval: 1m
    input_series:
      - series: 'hypha_stream_waiting{job="hypha", hypha_job_name="views"}'
        values: "1x30 0x70"
      - series: 'hypha_stream_waiting{job="hypha", hypha_job_name="healthy"}'
        values: "1x5 0x95"
    alert_rule_test:
      - eval_time: 15m
        alertname: HyphaJobWaits
        exp_alerts:
          - exp_labels: {severity: warning, job: hypha, hypha_job_name: views}
            exp_annotations:
              summary: "Job views waits for workers"
              description: "'hypha job status' says what it lacks."
      - eval_time: 50m
        alertname: HyphaJobWaits
        exp_alerts: []

  - name: HyphaStreamStalled begins and ends, and spares a healthy job
    interval: 1m
    input_series:
      - series: 'hypha_stream_results_waiting{job="hypha", hypha_job_name="views"}'
        values: "7x100"
      - series: 'hypha_stream_results_waiting{job="hypha", hypha_job_name="healthy"}'
        values: "7x100"
      - series: 'hypha_stream_results{job="hypha", hypha_job_name="views"}'
        values: "5x40 6+1x60"
      - series: 'hypha_stream_results{job="hypha", hypha_job_name="healthy"}'
        values: "0+9x100"
    alert_rule_test:
      - eval_time: 30m
        alertname: HyphaStreamStalled
        exp_alerts:
          - exp_labels: {severity: critical, job: hypha, hypha_job_name: views}
            exp_annotations:
              summary: "Stream views publishes no results"
              description: "'hypha job status' says what it waits for, such as a sink or a store."
      - eval_time: 50m
        alertname: HyphaStreamStalled
        exp_alerts: []

  - name: HyphaCheckpointOld begins and ends, and spares a healthy job
    interval: 1m
    input_series:
      - series: 'hypha_stream_checkpoint_age_seconds{job="hypha", hypha_job_name="views"}'
        values: "0+60x40 1x60"
      - series: 'hypha_stream_checkpoint_age_seconds{job="hypha", hypha_job_name="healthy"}'
        values: "5x100"
    alert_rule_test:
      - eval_time: 30m
        alertname: HyphaCheckpointOld
        exp_alerts:
          - exp_labels: {severity: warning, job: hypha, hypha_job_name: views}
            exp_annotations:
              summary: "Stream views has no checkpoint of the last 15 minutes"
              description: "A step hangs, or the store fails. 'hypha job status' says which."
      - eval_time: 50m
        alertname: HyphaCheckpointOld
        exp_alerts: []

  - name: HyphaLateEvents begins and ends, and spares a healthy job
    interval: 1m
    input_series:
      - series: 'hypha_stream_late{job="hypha", hypha_job_name="views"}'
        values: "4x59 9x40"
      - series: 'hypha_stream_late{job="hypha", hypha_job_name="healthy"}'
        values: "0x100"
    alert_rule_test:
      - eval_time: 5m
        alertname: HyphaLateEvents
        exp_alerts: &late
          - exp_labels: {severity: warning, job: hypha, hypha_job_name: views}
            exp_annotations:
              summary: "Stream views gets late events"
              description: "They are in no window. Allow more disorder, or find the slow producer."
      - eval_time: 50m
        alertname: HyphaLateEvents
        exp_alerts: []
      - eval_time: 65m
        alertname: HyphaLateEvents
        exp_alerts: *late
