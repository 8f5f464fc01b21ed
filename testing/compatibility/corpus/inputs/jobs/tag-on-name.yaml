name: !text ranks
source: {type: rmat, scale: 4}
algorithm: {name: pagerank, iterations: 3}
sink: {type: none}
execution:
  workers: 2
  partitions: 4
