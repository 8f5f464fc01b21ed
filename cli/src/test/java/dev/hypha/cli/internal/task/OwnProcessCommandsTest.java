package dev.hypha.cli.internal.task;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.OwnProcess;
import dev.hypha.cli.LiveCluster;
import dev.hypha.cli.Main;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `hypha node` gives children the loader of its functions, and `top` shows them.
@Tag("process")
@Timeout(180)
class OwnProcessCommandsTest {
    private static final String CLASHING = "picocli/CommandLine.class";

    @OwnProcess(memory = "200MB")
    static final class Scanner {
        @DistributedFunction
        static String find(String resource) {
            return String.valueOf(Scanner.class.getClassLoader().getResource(resource));
        }

        @DistributedFunction
        static void exit() {
            System.exit(3);
        }
    }

    @Test
    void aChildHasTheUsersVersionOfALibrary(@TempDir Path folder) throws Exception {
        Files.createDirectory(folder.resolve("picocli"));
        Files.createFile(folder.resolve(CLASHING));
        List<Path> classPath = new ArrayList<>(JvmCommand.ownClassPath());
        classPath.add(folder);
        JvmCommand command = JvmCommand.of(Main.class, "node", "--listen=tcp://127.0.0.1:0")
                .classPath(classPath)
                .options(
                        "-Djava.io.tmpdir=" + folder,
                        "-Dhypha.class-path.given="
                                + Path.of("target/test-classes").toAbsolutePath() + File.pathSeparator + folder);
        try (ChildJvm node = command.start();
                ClusterRuntime client = ClusterRuntime.builder()
                        .client()
                        .peers(node.endpoint())
                        .connectTimeout(Duration.ofMinutes(1))
                        .start()) {
            assertHas(
                    client.spawn(OwnProcessCommandsTest_ScannerCalls.find(CLASHING))
                            .join(),
                    folder.getFileName() + "/" + CLASHING);
            node.terminateAndWait();
        }
    }

    @Test
    void topShowsChildrenAndWhyOthersHaveEnded(@TempDir Path folder) throws Exception {
        String policy = """
                rules:
                  - {name: read, effect: allow, principals: ["*"], permissions: [read-state]}
                  - {name: call, effect: allow, principals: ["*"], functions: ["dev.hypha.cli.*"]}
                """;
        try (LiveCluster cluster = new LiveCluster(folder, policy)) {
            cluster.node("a");
            ClusterRuntime client = cluster.client("web");
            cluster.issueClient("reader");
            var _ = client.spawn(OwnProcessCommandsTest_ScannerCalls.exit()).outcome();
            client.spawn(OwnProcessCommandsTest_ScannerCalls.find(CLASHING)).join();
            assertHas(
                    cluster.as("reader", "top", "--once", "--every", "1ms").out(),
                    "PROCESS OF",
                    "idle",
                    "/200 MiB",
                    "Scanner: it exited with 3");
            assertHas(
                    cluster.as("reader", "top", "--once", "--every", "1ms", "-o", "json")
                            .out(),
                    "\"limitBytes\" : 209715200",
                    "\"exited\" : 1");
        }
    }
}
