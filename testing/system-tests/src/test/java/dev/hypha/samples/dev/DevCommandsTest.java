package dev.hypha.samples.dev;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hypha.system.Commands;
import dev.hypha.system.SampleJvms;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Installed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Commands against `hypha dev`: which users it admits, and what they see of the work of its console. [RestTest]
/// runs no command, so that the gate remembers it after an edit of one.
@Timeout(300)
@ExtendWith(SampleJvms.class)
@Tag("process")
class DevCommandsTest {
    /// The capability lets that user read the classes of the build.
    private static final List<String> AS_NOBODY =
            List.of("setpriv", "--reuid=65534", "--inh-caps=+dac_read_search", "--ambient-caps=+dac_read_search");

    private static DevProcess dev;
    private static Curl curl;

    @BeforeAll
    static void start(@TempDir Path temporary) throws Exception {
        dev = DevProcess.start(temporary, "--no-load", "--nodes", "1");
        curl = new Curl(dev.address());
        curl.await("/overview", it -> it.get("nodesAnswering").asInt() == 1);
    }

    @AfterAll
    static void stop() {
        dev.close();
    }

    @Test
    void theLogOfACancelledTaskIsShown() throws Exception {
        String hanging = "{\"function\": \"dev.hypha.samples.dev.Shop.checkout\", \"arguments\": [1]}";
        String id = curl.post("/tasks", "-d", hanging).get("id").asText();
        curl.await(
                "/tasks?function=reserve&state=running", it -> it.get("total").asInt() == 1);
        curl.post("/tasks/" + id + "/cancel");
        curl.await("/ended-tasks?outcome=cancelled", it -> it.get("total").asInt() == 3);

        assertHas(dev.hypha("task", "logs", id), "INFO order 1 is paid");
    }

    @Test
    void aQueryFindsAPausedSchedule() throws Exception {
        dev.defineSchedule();
        curl.post("/durable/schedule/pause", "-d", "{\"name\": \"leap\"}");

        assertHas(dev.hypha("sql", "SELECT name FROM schedules WHERE paused_at IS NOT NULL"), "leap");
    }

    private static void needSecondUser() {
        assumeTrue(
                Installed.program("setpriv").isPresent()
                        && System.getProperty("user.name").equals("root"),
                "needs root and setpriv");
    }

    private static ChildJvm listNodesAsNobody(DevProcess of) throws Exception {
        List<String> command = new ArrayList<>(AS_NOBODY);
        command.addAll(
                Commands.hypha("node", "ls", "--cluster", "dev", "--peer", of.peer(), "--connect-timeout", "1m"));
        return ChildJvm.start(new ProcessBuilder(command).redirectErrorStream(true));
    }

    @Test
    void onlyItsOwnUserIsAdmitted() throws Exception {
        needSecondUser();
        try (ChildJvm other = listNodesAsNobody(dev)) {
            assertHas(dev.hypha("node", "ls"), "worker-1");
            assertHas(other.endsWith(1), "HYP-SEC-039", "the user 65534", "--shared");
            Path folder = Path.of(dev.jvm().awaitGroup("--deploy-key (.*)/deploy.key"));
            assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)));
        }
    }

    @Test
    void aSharedOneAdmitsOthers(@TempDir Path temporary) throws Exception {
        needSecondUser();
        try (DevProcess shared = DevProcess.start(temporary, "--nodes", "1", "--no-load", "--shared");
                ChildJvm other = listNodesAsNobody(shared)) {
            assertHas(other.endsWith(0), "worker-1");
        }
    }
}
