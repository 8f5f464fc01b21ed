package dev.hypha.sql.duckdb;

import dev.hypha.cluster.ClusterConfig;
import dev.hypha.sql.Sql;
import dev.hypha.testkit.cluster.ClusterSetup;
import dev.hypha.testkit.cluster.ClusterTransport;
import dev.hypha.testkit.cluster.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Three workers and a client in this JVM. Each worker has the folders below its own as tables.
record Nodes(TestCluster cluster, Path folder) implements AutoCloseable {
    /// @param keys further keys of the section `sql`, each with a comma in front
    static Nodes start(Path folder, List<String> tables, String keys, ClusterSetup more) {
        return new Nodes(
                TestCluster.start(3, ClusterTransport.TCP, 1, (name, node) -> {
                    String paths = tables.stream()
                            .map(table -> table + ": '" + folder.resolve(name).resolve(table) + "'")
                            .collect(Collectors.joining(", "));
                    String text = "{cluster: test, sql: {folder: '" + folder.resolve("temp") + "'"
                            + (name.equals(TestCluster.CLIENT) || tables.isEmpty()
                                    ? ""
                                    : ", tables: {" + paths + "}" + keys)
                            + "}}";
                    try {
                        node.config(
                                ClusterConfig.load(Files.writeString(folder.resolve(name + ".yaml"), text), Map.of()));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                    more.configure(name, node);
                }),
                folder);
    }

    Sql sql() {
        return Sql.of(cluster.client());
    }

    /// @param number from 1
    String worker(int number) {
        return cluster.workers().get(number - 1);
    }

    Path file(int worker, String path) throws IOException {
        Path file = folder.resolve(worker(worker)).resolve(path);
        Files.createDirectories(file.getParent());
        return file;
    }

    @Override
    public void close() {
        cluster.close();
    }
}
