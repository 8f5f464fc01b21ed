# PageRank of a real graph, who voted for whom in Wikipedia's elections of administrators until 2008, on three workers:
#   ./hypha job submit samples/jobs/pagerank.yaml --dry-run
#   ./hypha job submit samples/jobs/pagerank.yaml --peer tcp://127.0.0.1:7101
# Paths are the nodes', here those of nodes that were started in the root of the sources or of the archive.
# README.md says where the graph is from, and on what terms.
name: pagerank
source: {type: edges, path: samples/jobs/wiki-Vote.e.gz}
graph: {directed: true, weighted: false}
algorithm: {name: pagerank, damping: 0.85, iterations: 30}
sink: {type: files, path: target/jobs/pagerank}
execution: {workers: 3, partitions: 12, partitioner: edge-balanced}
# A directory that all nodes see.
checkpoint: {every: 5, store: file, path: target/jobs/checkpoints}
