# A first job that needs no input: PageRank of a generated graph. All nodes see the same /data.
name: pagerank
source: {type: rmat, scale: 14, edge-factor: 16, seed: 1}
algorithm: {name: pagerank, iterations: 20}
sink: {type: files, path: /data/pagerank}
execution: {workers: 3, workers-per-node: 1}
checkpoint: {every: 5, store: file, path: /data/checkpoints}
