package dev.hypha.distribution;

import static dev.hypha.distribution.Programs.HOME;
import static dev.hypha.testkit.coordination.Eventually.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cluster.ClusterRuntime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// What a new user does with the archive, on real processes.
@DisabledOnOs(OS.WINDOWS)
@Timeout(300)
@Tag("process")
class FirstStepsTest {
    private static final Path HYPHA = HOME.resolve("bin/hypha");

    private final List<Process> processes = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void endProcesses() {
        for (Process process : processes) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
    }

    @Test
    @Tag("long")
    void aNodeRunsASpringBootJarAndTheSampleStream() throws Exception {
        Programs.run("cp", "-R", "target/test-classes", Files.createDirectory(folder.resolve("BOOT-INF")) + "/classes");
        Files.createFile(Files.createDirectories(folder.resolve("org/slf4j")).resolve("Mine.class"));
        Files.writeString(
                folder.resolve("node.yaml"),
                "{listen: 'tcp://127.0.0.1:0', log: {format: json}, checkpoint: {store: rocksdb, path: state}}");
        String classPath = jar("boot.jar", "BOOT-INF") + ":" + jar("mine.jar", "org") + ":gone.jar";

        Process node = start("node", "--class-path", classPath, "--config", "node.yaml");

        String log = awaitOutput(node, "listens at \\S+ ");
        assertTrue(log.matches("(?s).*\\{[^\n]*HYP-PATH-001 gone.jar .*"), log);
        assertTrue(log.matches("(?s).*\\{[^\n]*HYP-PATH-002 \\S+mine.jar [^\n]*slf4j-api[^\n]* Hypha's wins.*"), log);
        String endpoint = log.replace("\\/", "/").replaceAll("(?s).*listens at (\\S+).*", "$1");
        Path views = Files.createDirectories(folder.resolve("target/views/in")).resolve("web.jsonl");
        Files.writeString(views, """
                {"page": "/a", "user": 1, "at": "2026-10-25T00:30:00Z"}
                {"page": "/a", "user": 2, "at": "2026-10-25T00:31:05Z"}
                """);
        Process submit = start("job", "submit", HOME.resolve("samples/jobs/views.yaml"), "--peer", endpoint);
        try (ClusterRuntime client =
                ClusterRuntime.builder().client().peers(endpoint).start()) {
            assertEquals(3, client.spawn(WorkCalls.zeros(3)).join().length);
        }
        awaitOutput(submit, " 1 results");

        List<Path> ofTheNode = unpacked();
        assertEquals(1, ofTheNode.size());
        assertEquals(0, start("policy", "starter", "--class-path", "boot.jar").waitFor());
        assertEquals(ofTheNode, unpacked());
        node.destroyForcibly().waitFor();
        assertEquals(0, start("policy", "starter", "--class-path", "boot.jar").waitFor());
        assertEquals(List.of(), unpacked());
    }

    @Test
    void devPrintsTheAddressOfItsConsole() throws Exception {
        awaitOutput(start("dev", "--nodes", 1, "--port", 0, "--no-load"), "http://127.0.0.1:\\d+/#token=");
    }

    @Test
    void aNodeStartsWithoutItsJarAndCanHaveAnotherBeforeItsOwn() throws Exception {
        String first = jar(
                        "first.jar",
                        Files.createFile(folder.resolve("a.txt")).getFileName().toString())
                .toString();
        Process node =
                start("node", "--class-path", "shpo.jar", "--class-path-first", first, "--listen", "tcp://127.0.0.1:0");

        awaitOutput(node, "HYP-PATH-001 shpo.jar of the class path does not exist.*listens at");
        assertTrue(node.info().commandLine().orElseThrow().contains(" -cp " + first + ":"));
    }

    @Test
    void theStoreOfLargeGraphsAndTheNextVersionOfTheBillingSampleAreThere() throws Exception {
        try (Stream<Path> jars = Files.list(HOME.resolve("lib"))) {
            assertTrue(jars.anyMatch(jar -> jar.toString().contains("dev.hypha.graph-rocksdb-")));
        }
        assertTrue(Files.exists(HOME.resolve("samples/lib/upgraded/dev/hypha/samples/billing/StaffBill.class")));
    }

    private Process start(Object... words) throws Exception {
        ProcessBuilder builder = Programs.builder(
                Stream.concat(Stream.of(HYPHA), Stream.of(words)).toList());
        builder.environment().put("JDK_JAVA_OPTIONS", String.join(" ", Programs.LEAN));
        builder.environment().put("TMPDIR", folder.toString());
        processes.add(builder.directory(folder.toFile())
                .redirectOutput(folder.resolve(processes.size() + ".log").toFile())
                .start());
        return processes.getLast();
    }

    private String awaitOutput(Process process, String pattern) throws Exception {
        Path log = folder.resolve(processes.indexOf(process) + ".log");
        String whole = "(?s).*" + pattern + ".*";
        await(() -> !process.isAlive() || Files.readString(log).matches(whole));
        String output = Files.readString(log);
        assertTrue(output.matches(whole), output);
        return output;
    }

    private List<Path> unpacked() throws Exception {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(each -> each.getFileName().toString().startsWith("hypha-boot"))
                    .toList();
        }
    }

    private String jar(String name, String content) {
        String jar = folder.resolve(name).toString();
        ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
        assertEquals(0, tool.run(System.out, System.err, "cf", jar, "-C", folder.toString(), content));
        return jar;
    }
}
