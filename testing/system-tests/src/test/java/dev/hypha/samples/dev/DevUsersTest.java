package dev.hypha.samples.dev;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hypha.cli.Main;
import dev.hypha.samples.workers.Program;
import dev.hypha.system.SampleJvms;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Installed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Which users of the machine `hypha dev` admits.
@Timeout(300)
@ExtendWith(SampleJvms.class)
@Tag("process")
class DevUsersTest {
    /// The capability lets that user read the classes of the build.
    private static final List<String> AS_NOBODY =
            List.of("setpriv", "--reuid=65534", "--inh-caps=+dac_read_search", "--ambient-caps=+dac_read_search");

    @TempDir
    private Path temporary;

    @BeforeAll
    static void needsASecondUser() {
        assumeTrue(
                Installed.program("setpriv").isPresent()
                        && System.getProperty("user.name").equals("root"),
                "needs root and setpriv");
    }

    private static ChildJvm listNodesAsNobody(DevProcess dev) throws Exception {
        List<String> command = new ArrayList<>(AS_NOBODY);
        command.addAll(Program.of(Main.class)
                .command("node", "ls", "--cluster", "dev", "--peer", dev.peer(), "--connect-timeout", "1m"));
        return ChildJvm.start(new ProcessBuilder(command).redirectErrorStream(true));
    }

    @Test
    void onlyItsOwnUserIsAdmitted() throws Exception {
        try (DevProcess dev = DevProcess.start(temporary, "--nodes", "1", "--no-load");
                ChildJvm other = listNodesAsNobody(dev)) {
            assertHas(dev.hypha("node", "ls"), "worker-1");
            assertHas(other.endsWith(1), "HYP-SEC-039", "the user 65534", "--shared");
            Path folder = Path.of(dev.jvm().awaitGroup("--deploy-key (.*)/deploy.key"));
            assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)));
        }
    }

    @Test
    void aSharedOneAdmitsOthers() throws Exception {
        try (DevProcess dev = DevProcess.start(temporary, "--nodes", "1", "--no-load", "--shared");
                ChildJvm other = listNodesAsNobody(dev)) {
            assertHas(other.endsWith(0), "worker-1");
        }
    }
}
