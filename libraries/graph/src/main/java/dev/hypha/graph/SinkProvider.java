package dev.hypha.graph;

import java.util.Set;

/// Provides a type of sink that jobs can name. List implementations in
/// `META-INF/services/dev.hypha.graph.SinkProvider`, on every node and where jobs are submitted.
public interface SinkProvider {
    /// The name for `sink.type`.
    ///
    /// @return the name
    String name();

    /// The names of its options; others are refused. A policy checks those whose names end in `path`, `folder`,
    /// `file` or `location`.
    ///
    /// @return the names
    Set<String> options();

    /// Creates the destination of the results. Every node does this whenever it reads the job, so it must not open
    /// anything yet.
    ///
    /// @param options the job's section `sink`
    /// @return the sink
    GraphSink create(Options options);
}
