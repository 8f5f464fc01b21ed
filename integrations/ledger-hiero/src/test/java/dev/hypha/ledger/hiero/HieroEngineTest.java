package dev.hypha.ledger.hiero;

import static dev.hypha.ledger.Steps.assertRefused;
import static dev.hypha.ledger.Steps.carry;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Registers;
import dev.hypha.ledger.Founding;
import dev.hypha.ledger.Ledger;
import dev.hypha.ledger.Motion;
import dev.hypha.ledger.Receipt;
import dev.hypha.ledger.Steps;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// The one test on four real members that every build runs.
@Timeout(400)
@Tag("process")
class HieroEngineTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    void threeOfFourApproveAReleaseWhileTheFourthLiesAndItsReceiptOutlivesThem() throws Exception {
        Receipt receipt;
        Founding founding;
        try (HieroMembers members = new HieroMembers(folder, "partners").started()) {
            founding = members.founding();
            members.lie(
                    "d", List.of(Steps.command(Steps.put("releases", "v7", "\"bad\"", Condition.always())), new byte[] {
                        1, 2, 3
                    }));
            Registers<String> releases = members.of("a").registers("releases", String.class);
            carry(members, new Motion.Commit(List.of(releases.putting("v7", "good", Condition.absent()))));
            try (ClusterRuntime clerk = members.organisation("a").connect("clerk")) {
                Ledger limited = Ledger.of(clerk, "partners").within(Steps.LONG);
                assertEquals(
                        "good",
                        limited.registers("releases", String.class)
                                .get("v7")
                                .orElseThrow()
                                .value());
                assertRefused("administer", () -> limited.propose(new Motion.Issue("a", 1)));
            }
            assertListensOnlyWhereItWasTold(members);
            receipt = members.of("b").receipt("releases", "v7");

            assertCommitsWhileANeededClockIsSetBack(members);
        }
        assertEquals("\"good\"", receipt.value());
        assertEquals(0, receipt.verify(founding).number());
        assertRefused(
                "has not signed",
                () -> Receipt.parse(receipt.toJson().replace("good", "evil")).verify(founding));
    }

    private static void assertCommitsWhileANeededClockIsSetBack(HieroMembers members) throws InterruptedException {
        members.kill("d");
        members.order("b", "ahead", "-3600");
        Registers<Long> numbers = members.of("a").registers("numbers", Long.class);
        numbers.putFor(
                "brief",
                1L,
                Duration.ofSeconds(1),
                Condition.always()); // outlasts the member's next look at its orders
        Await.until(() -> numbers.get("brief").isEmpty());
    }

    /// Reads the member's own sockets from Linux; elsewhere it checks nothing.
    private static void assertListensOnlyWhereItWasTold(HieroMembers members) throws IOException {
        Path process = Path.of("/proc/" + members.pid("a"));
        if (!Files.exists(process)) {
            return;
        }
        Set<String> own = new HashSet<>();
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(process.resolve("fd"))) {
            for (Path each : descriptors) {
                try {
                    own.add(Files.readSymbolicLink(each).toString());
                } catch (NoSuchFileException e) {
                    // It was closed meanwhile.
                }
            }
        }
        Set<String> listening = new HashSet<>();
        for (String table : List.of("tcp", "tcp6", "udp", "udp6")) {
            Path file = process.resolve("net/" + table);
            (Files.exists(file) ? Files.readAllLines(file) : List.<String>of())
                    .stream()
                            .map(line -> line.strip().split(" +"))
                            .filter(row -> own.contains("socket:[" + row[9] + "]")
                                    && (row[3].equals("0A") || table.startsWith("udp")))
                            .forEach(row -> listening.add(row[1].replace("0000000000000000FFFF0000", "")));
        }
        assertEquals(
                Set.of(
                        "0100007F:%04X".formatted(members.member("a").port()),
                        "0100007F:%04X".formatted(members.clusterPort("a"))),
                listening);
    }
}
