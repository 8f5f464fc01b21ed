package dev.hypha.coordination.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Outcome;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Nodes in a JVM that denies `sun.misc.Unsafe`, as later JDKs will.
@Timeout(120)
class WithoutUnsafeTest {
    private static final String ALLOW = "--sun-misc-unsafe-memory-access=allow";
    private static final String OPEN = "--add-opens=java.base/java.lang.invoke=ALL-UNNAMED";

    @TempDir
    private Path directory;

    @Test
    void theStartAndEachFailedCallNameTheFlags() throws IOException {
        String output = run();

        String start = output.substring(0, output.indexOf("started"));
        assertTrue(start.contains("HYP-WIRE-008") && start.contains(ALLOW) && start.contains(OPEN), output);
        assertTrue(line(output, "call:").contains("HYP-WIRE-008"), output);
        assertRaftRefuses(output);
    }

    @Test
    void anOpenedPackageIsEnoughForCallsButNotForRaft() throws IOException {
        String output = run(OPEN);

        assertFalse(output.contains("HYP-WIRE-008"), output);
        assertTrue(output.contains("call: succeeded"), output);
        assertRaftRefuses(output);
    }

    private static void assertRaftRefuses(String output) {
        assertTrue(
                line(output, "raft:").contains("HYP-COORD-009")
                        && line(output, "raft:").contains(ALLOW),
                output);
        assertFalse(output.contains("HYP-COORD-007"), output);
    }

    private static String line(String output, String start) {
        return output.lines().filter(line -> line.startsWith(start)).findFirst().orElse("");
    }

    private String run(String... flags) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=deny",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path")));
        command.addAll(List.of(flags));
        command.addAll(
                List.of(Program.class.getName(), directory.resolve("raft").toString()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            return new String(process.getInputStream().readAllBytes(), UTF_8);
        } finally {
            process.destroyForcibly();
        }
    }

    /// Makes a call over TCP whose result has records, and then starts a member of Raft.
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws InterruptedException {
            try (ClusterRuntime worker = worker().start();
                    ClusterRuntime client = ClusterRuntime.builder()
                            .client()
                            .peers(List.of(worker.endpoint().orElseThrow()))
                            .start()) {
                System.out.println("started");
                Outcome<?> outcome = client.operator().nodes();
                System.out.println("call: "
                        + (outcome instanceof Outcome.Failed<?> failed
                                ? failed.failure().message()
                                : "succeeded"));
                worker().coordination(Map.of("algorithm", "raft", "members", "a", "folder", arguments[0]))
                        .start()
                        .kill();
            } catch (IllegalStateException e) {
                System.out.println("raft: " + e.getMessage());
            }
        }

        private static ClusterRuntimeBuilder worker() {
            return ClusterRuntime.builder().node("a").listen("tcp://127.0.0.1:0");
        }
    }
}
