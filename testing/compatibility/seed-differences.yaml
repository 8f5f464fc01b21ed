# The drawn inputs whose results differ from those of one of the last two releases. CONTRIBUTING.md describes the keys.

- release: c18b575
  upgrading: SQL judged the numbers of each file by themselves
  traits: [SEVERAL_TEXT_FILES]
  todayWith: decimal-by=file plus=text
  example: {kind: PARTITIONS, seed: 4}
- release: c18b575 # where it read `+5` as a number too
  upgrading: SQL judged the numbers of each file by themselves
  traits: [SEVERAL_TEXT_FILES]
  todayWith: decimal-by=file
  example: {kind: TABLES, seed: 385}
- release: c18b575
  upgrading: a sign in its cells could become the separator of a file
  traits: [OTHER_SEPARATOR_IN_CELL]
  releaseWith: separator=DRAWN
  example: {kind: TABLES, seed: 29}
- release: c18b575
  upgrading: an empty cell between tabs could shift the rest of its row
  traits: [EMPTY_CELL_BETWEEN_TABS]
  releaseWith: separator=DRAWN
  example: {kind: TABLES, seed: 485}
- release: c18b575
  upgrading: a value that is not of its declared type
  traits: [DECLARED_TYPE]
  refusal: HYP-SQL-001
  example: {kind: TEXTS, seed: 167}
- release: c18b575
  upgrading: failed if it did not fit the types of all partitions
  traits: [CHOSEN_PARTITIONS]
  refusal: HYP-SQL-001
  example: {kind: PARTITIONS, seed: 45}
- release: c18b575
  upgrading: "`refuseCancel` held for one call"
  traits: [CANCEL_ABOVE_REFUSAL]
  example: {kind: WORKFLOWS, seed: 52}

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
