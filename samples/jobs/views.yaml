# Counts the views of each page in each minute. docs/stream-jobs.md shows how to try it.
name: views
program: {name: views-by-page, disorder: 5s}
delivery: exactly-once
sources:
  views: {type: json-lines, path: target/views/in}
sinks:
  counts: {type: files, path: target/views/counts}
execution: {workers: 2}
checkpoint: {every: 2s, store: file, path: target/views/checkpoints}
