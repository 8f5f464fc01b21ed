package dev.hypha.bench.files;

import java.nio.file.Path;
import java.util.List;

/// Runs queries over access logs with two threads or workers. `bench/peers` lists other engines in
/// `META-INF/services`.
public interface FileEngine {
    /// Its name in the table.
    String name();

    /// Whether it is measured with a query.
    default boolean runs(Query query) {
        return true;
    }

    /// Whether each run starts a cluster. The time of the same query without input is then subtracted.
    default boolean startsCluster() {
        return false;
    }

    /// What its JVM needs.
    default List<String> jvmOptions() {
        return List.of();
    }

    /// Runs a query over all files of a folder, and writes the results below another one.
    void run(Query query, Path input, Path output) throws Exception;
}
