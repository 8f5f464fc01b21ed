/// The form of a graph in memory and on disk, and the code that loads it.
///
/// An [EdgeReader] reads files, [Ranges] divide vertices into partitions, and a [TopologyLoader] scans a source and
/// keeps a worker's own part: a [Topology], whose [Edges] are an [EdgeTable] in memory, or [SpilledEdges] in a store
/// on a disk. An [EdgeSpace] decides which.
///
/// A source that is scanned only once, such as [TextIdFiles] or [QueryEdges], first becomes a [GraphCopy].
@NullMarked
package dev.hypha.graph.internal.edges;

import org.jspecify.annotations.NullMarked;
