# The drawn inputs whose results differ from those of one of the last two releases. CONTRIBUTING.md describes the keys.

- release: 21c5e9d
  upgrading: a condition on partitions could change the columns
  traits: [CHOSEN_PARTITIONS]
  releaseWith: prune=no
  example: {kind: PARTITIONS, seed: 2}
- release: 21c5e9d
  upgrading: windows closed while a backlog was read
  traits: [LARGE_UNSORTED_BACKLOG]
  example: {kind: STREAMS, seed: 1}
- release: 21c5e9d
  upgrading: and ended `refuseCancel`
  traits: [CANCEL_AFTER_CONTINUED_REFUSAL]
  releaseWith: refuse-again
  example: {kind: WORKFLOWS, seed: 942}
- release: 21c5e9d
  upgrading: all options but the retry policy
  traits: [UNSET_OPTION]
  todayWith: keep-options=false
  example: {kind: CONTINUATIONS, seed: 2}
- release: 21c5e9d
  upgrading: dropped the compensations
  traits: [CANCEL_BEFORE_SAME_COMPENSATION]
  example: {kind: CONTINUATIONS, seed: 3}
- release: 21c5e9d
  upgrading: reused the results of an earlier scope's equal calls
  traits: [NEW_ROUND]
  todayWith: rounds=reuse
  example: {kind: BATCHES, seed: 17}
- release: 21c5e9d
  upgrading: All users could read the stores
  traits: [NEW_STORE]
  example: {kind: STORES, seed: 1}
- release: 19e2b4a
  upgrading: counted as not set
  traits: [NEUTRAL_PLACEMENT]
  example: {kind: CONTINUATIONS, seed: 1}
- release: 19e2b4a
  upgrading: ran all compensations of its last run
  traits: [CANCEL_AFTER_LAST_COMPENSATION]
  example: {kind: CONTINUATIONS, seed: 26}
- release: 19e2b4a
  upgrading: also with unchanged code
  traits: [CLOCK_IN_WORKFLOW]
  example: {kind: CONTINUATIONS, seed: 4}
- release: 19e2b4a
  upgrading: After failures, a later scope ran all equal calls again
  traits: [RETRY_OF_TIMED_CALLS]
  example: {kind: BATCHES, seed: 1}
- release: 19e2b4a
  upgrading: Results of the fifth release were not used
  traits: [OLD_RESULTS_WITH_OTHER_CONDITIONS]
  example: {kind: BATCHES, seed: 4}
- release: 19e2b4a
  upgrading: saw a copy as the place of its jar
  traits: [HELPER_ASKS_FOR_PLACE]
  example: {kind: RUNS, seed: 4}
- release: 19e2b4a
  upgrading: the locale could not spell
  traits: [UNSPELLABLE_FILE_NAME]
  example: {kind: RUNS, seed: 15}
- release: 19e2b4a
  upgrading: also refused requests that had not taken that right
  traits: [DENIED_READING]
  example: {kind: POLICIES, seed: 2}
- release: 19e2b4a
  upgrading: New files in a store that all users could read
  traits: [OPEN_STORE]
  example: {kind: STORES, seed: 3}
