package dev.hypha.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/// A graph job runs on nodes of a released version and of the current one. It continues when either of them leaves.
@Timeout(300)
@Tag("long")
class JobHandoverTest {
    private static final int VERTICES = 100;

    @TempDir
    private Path folder;

    static List<ReleasedState> states() throws IOException {
        return ReleasedState.all();
    }

    @ParameterizedTest
    @MethodSource("states")
    void aRunningJobOutlivesTheNodesOfEitherState(ReleasedState state) throws Exception {
        Program released = Program.withSlowPageRank("released", state.classPath());
        Program today = Program.withSlowPageRank("today", ClassPath.all());
        StringBuilder edges = new StringBuilder();
        for (int i = 1; i < VERTICES; i++) {
            edges.append(i)
                    .append(' ')
                    .append(i / 2)
                    .append('\n')
                    .append(i / 3)
                    .append(' ')
                    .append(i)
                    .append('\n');
        }
        Files.writeString(folder.resolve("edges.txt"), edges);

        Map<Long, Double> withoutReleased = ranks("without-released", today, released);
        Map<Long, Double> withoutToday = ranks("without-today", released, today);

        assertEquals(VERTICES, withoutToday.size());
        assertEquals(1, withoutToday.values().stream().mapToDouble(each -> each).sum(), 1e-9);
        assertEquals(withoutToday, withoutReleased);
    }

    /// Ranks the vertices on two nodes. One of them leaves when a checkpoint exists.
    private Map<Long, Double> ranks(String name, Program staying, Program leaving) throws Exception {
        Path job = Files.writeString(folder.resolve(name + ".yaml"), """
                name: %1$s
                source: {type: edges, path: %2$s/edges.txt}
                algorithm: {name: slow-pagerank, iterations: 500, while: %2$s/slow}
                sink: {type: files, path: %2$s/%1$s}
                execution: {workers: 2}
                checkpoint: {every: 20, store: file, path: %2$s/checkpoints-%1$s}
                """.formatted(name, folder));
        Path slow = Files.createFile(folder.resolve("slow"));
        CommandLine commands = Commands.of(getClass().getClassLoader());
        try (ChildJvm one = leaving.node(1);
                ChildJvm two = staying.nodeBeside(one, 1)) {
            String[] place = {"--peer", two.endpoint(), "--cluster", "shop"};
            until(commands, place, leaving.name() + "-1", "node", "ls");
            // In a process, because the command checks the job, and so needs the algorithm.
            staying.run(
                            "dev.hypha.cli.Main",
                            List.of(
                                    "job",
                                    "submit",
                                    "--detach",
                                    job.toString(),
                                    "--peer",
                                    two.endpoint(),
                                    "--cluster",
                                    "shop",
                                    "--connect-timeout",
                                    "2m"))
                    .endsWith(0);
            until(commands, place, "checkpoint of superstep", "job", "status", name);
            one.terminateAndWait();
            String status = until(commands, place, "state ", "job", "status", name);
            assertFalse(status.contains("state      done"), () -> "it ended before the node left: " + status);
            Files.delete(slow);
            until(commands, place, "state      done", "job", "status", name);
        }
        return read(folder.resolve(name));
    }

    /// Runs a command again until it prints a text.
    private static String until(CommandLine commands, String[] place, String text, String... words) {
        return Await.value(() -> Commands.run(commands, place, words), said -> said.contains(text));
    }

    private static Map<Long, Double> read(Path results) throws IOException {
        Map<Long, Double> ranks = new TreeMap<>();
        try (Stream<Path> files = Files.list(results)) {
            for (Path file : files.filter(each -> each.getFileName().toString().startsWith("part-"))
                    .toList()) {
                for (String line : Files.readAllLines(file)) {
                    String[] parts = line.split(" ", 2);
                    ranks.put(Long.parseLong(parts[0]), Double.parseDouble(parts[1]));
                }
            }
        }
        return ranks;
    }
}
