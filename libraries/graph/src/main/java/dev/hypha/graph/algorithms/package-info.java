/// The algorithms of LDBC Graphalytics 1.x, as its specification defines them; also triangles, strong components,
/// the predecessors on shortest paths, and variants of PageRank.
@NullMarked
package dev.hypha.graph.algorithms;

import org.jspecify.annotations.NullMarked;
