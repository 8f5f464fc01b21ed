package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `hypha run --ssh` from a machine that reaches only port 22 of a jump host.
@Tag("trial")
class RunBehindJumpHostTest extends HostsSuite {
    private Machines machines;

    @BeforeEach
    void startHosts() throws Exception {
        machines = closeAtEnd(Machines.behindJumpHost(folder, 3));
    }

    @Override
    List<String> onUsersMachine() {
        return machines.onUsersMachine();
    }

    @Override
    List<Object> workers(int count) throws IOException {
        Path list = Files.write(Files.createTempFile(folder, "hosts", ".txt"), machines.hosts.subList(0, count));
        return List.of("--ssh", "@" + list, "--ssh-config", machines.folder.resolve("ssh_config"));
    }

    @Override
    String worker(int number) {
        return "host-" + number;
    }

    @Override
    List<String> leftOnHosts() throws Exception {
        return Stream.concat(machines.processes().stream(), machines.files().stream())
                .toList();
    }

    @Override
    void cutUsersLink() throws InterruptedException {
        machines.cutUsersLink();
    }

    @Override
    void blockBetweenHosts() throws InterruptedException {
        machines.blockBetweenHosts();
    }

    /// Both numbers are above the ten logins that may begin together at the jump host.
    @Test
    @Tag("long")
    void hostsByTheDozenAllJoinThroughOneJumpHost() throws Exception {
        int count = Trial.size(12, 30);
        machines.close();
        machines = closeAtEnd(Machines.behindJumpHost(folder, count));

        ChildJvm errands = errands(count, "--cpus=1", "--memory=384MB", "-J-XX:TieredStopAtLevel=1");
        // They share this machine, and so take longer than one wait allows.
        for (int hosts = 1; hosts <= count; hosts++) {
            int uploads = hosts;
            Await.until(errands::output, () -> linesWith(errands, ": sending ") >= uploads);
        }
        Await.until(errands::output, () -> linesWith(errands, "running on") > 0);
        for (int workers = 1; workers <= count; workers++) {
            ask(errands, "await " + workers);
        }

        assertEquals(times(count, "first edition"), ask(errands, "edition"));
        assertThumbnailsEqualThoseOfAPlainLoop(errands, count, 400); // each of these JVMs begins cold
        assertFalse(finish(errands).contains("HYP-LAUNCH"), errands::output);
        String jumpHostsLog = Files.readString(machines.folder.resolve("gate.log"));
        assertFalse(jumpHostsLog.contains("MaxStartups"), jumpHostsLog);
        assertNothingIsLeft();
    }

    /// Each host has a home of its own. Only that of the first leads to the user's folder.
    @Test
    void hostsThatLackTheCommonFolderOrHaveAnotherFileThereGetCopies() throws Exception {
        machines.fillCaches();
        Path disk = Files.createDirectory(folder.resolve("disk"));
        Path common = Files.createSymbolicLink(machines.folder.resolve("home/data"), disk);
        Files.createSymbolicLink(machines.folder.resolve("homes/host-1/data"), disk);
        Path other = Files.createDirectory(machines.folder.resolve("homes/host-3/data"));
        FileTime time = Files.getLastModifiedTime(Files.writeString(disk.resolve("text"), "tea"));
        Files.setLastModifiedTime(Files.writeString(other.resolve("text"), "rum"), time);

        Object[] words = {"--common", common, program("Shouts.java"), common.resolve("text"), common.resolve("out")};
        ChildJvm run = start(3, join(machines.hosts.toArray(), words));

        assertHas(
                run.endsWith(0),
                "[host-1] reads " + common.resolve("text"),
                "HYP-FILE-007 node host-2 does not see",
                "HYP-FILE-007 node host-3 does not see");
        assertEquals(0, linesWith(run, "HYP-FILE-007 node host-1"));
        for (String each : machines.hosts) {
            assertEquals("TEA", Files.readString(disk.resolve("out").resolve(each)), each);
        }
        assertEquals(Set.of("text", "out"), Set.of(disk.toFile().list()));
    }
}
