package dev.hypha.coordination.ratis;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.Outcome;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Nodes in a JVM that denies `sun.misc.Unsafe`, as later JDKs will.
@Timeout(120)
@Tag("process")
class WithoutUnsafeTest {
    private static final String ALLOW = "--sun-misc-unsafe-memory-access=allow";
    private static final String OPEN = "--add-opens=java.base/java.lang.invoke=ALL-UNNAMED";

    @TempDir
    private Path directory;

    @Test
    void theStartAndEachFailedCallNameTheFlags() throws Exception {
        String output = run();

        String start = output.substring(0, output.indexOf("started"));
        assertTrue(start.contains("HYP-WIRE-008") && start.contains(ALLOW) && start.contains(OPEN), output);
        assertTrue(line(output, "call:").contains("HYP-WIRE-008"), output);
        assertRaftRefuses(output);
    }

    @Test
    void anOpenedPackageIsEnoughForCallsButNotForRaft() throws Exception {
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

    private String run(String... flags) throws IOException, InterruptedException {
        try (ChildJvm program = JvmCommand.of(
                        Program.class, directory.resolve("raft").toString())
                .options("--sun-misc-unsafe-memory-access=deny")
                .options(flags)
                .start()) {
            int unusedCode = program.awaitExit();
            return program.output();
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
