package dev.hypha.graph;

import java.util.Set;

/// Provides a type of source that jobs can name. List implementations in
/// `META-INF/services/dev.hypha.graph.SourceProvider`, on every node and where jobs are submitted.
public interface SourceProvider {
    /// The name for `source.type`.
    ///
    /// @return the name
    String name();

    /// The names of its options; others are refused. A policy checks those whose names end in `path`, `folder`,
    /// `file` or `location`.
    ///
    /// @return the names
    Set<String> options();

    /// Creates the graph. Every node does this whenever it reads the job, so it must not open anything yet.
    ///
    /// @param options the job's section `source`
    /// @param schema the job's section `graph`
    /// @return the source
    GraphSource create(Options options, JobSpec.Schema schema);
}
