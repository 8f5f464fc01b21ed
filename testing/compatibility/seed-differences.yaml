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
