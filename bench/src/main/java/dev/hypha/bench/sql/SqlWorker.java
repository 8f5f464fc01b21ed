package dev.hypha.bench.sql;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.bench.support.BenchJvm;
import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;

/// A worker with a part of each table, in a JVM of its own.
final class SqlWorker {
    private SqlWorker() {}

    /// Runs until it is cancelled.
    @DistributedFunction
    static void hold() throws InterruptedException {
        Thread.sleep(Duration.ofHours(1));
    }

    /// @param files a name or a pattern in the folder of each table
    static ClusterRuntime start(Path folder, String name, String files) throws IOException {
        String tables = Tpch.TABLES.stream()
                .map(table -> table + ": '" + folder.resolve(table) + "/" + files + "'")
                .collect(Collectors.joining(", "));
        Path config = Files.writeString(
                folder.resolve(name + ".yaml"),
                "{node: " + name + ", listen: 'tcp://127.0.0.1:0', sql: {folder: '" + folder + "', tables: {" + tables
                        + "}}}");
        return ClusterRuntime.builder()
                .config(ClusterConfig.load(config, Map.of()))
                .start();
    }

    /// Runs the worker.
    ///
    /// @param arguments the folder of the tables, and the number of its part
    public static void main(String[] arguments) {
        BenchJvm.runAndEnd(() -> {
            try (ClusterRuntime node =
                    start(Path.of(arguments[0]), "worker-" + arguments[1], arguments[1] + ".parquet")) {
                BenchJvm.answer(node.endpoint().orElseThrow());
                BenchJvm.awaitEnd();
            }
        });
    }
}
