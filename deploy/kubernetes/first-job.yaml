# A first job for every overlay: PageRank of a generated graph. It needs neither a shared volume nor a bucket.
# To keep the ranks, write {type: files, path: /data/pagerank} as the sink, or s3://BUCKET/pagerank as its path.
name: pagerank
source: {type: rmat, scale: 14, edge-factor: 16, seed: 1}
algorithm: {name: pagerank, iterations: 20}
sink: none
execution: {workers: 3, workers-per-node: 1}
