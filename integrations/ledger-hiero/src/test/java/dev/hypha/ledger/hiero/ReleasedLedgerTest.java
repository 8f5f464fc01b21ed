package dev.hypha.ledger.hiero;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Versioned;
import dev.hypha.ledger.Ledger;
import dev.hypha.ledger.Motion;
import dev.hypha.ledger.Receipt;
import dev.hypha.ledger.Steps;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Members start with the folders that a release has left when they were killed: a saved state of the engine, and the
/// events since. Three of the four are a majority. Their keys serve only this test.
@Timeout(400)
@Tag("process")
class ReleasedLedgerTest {
    private static final List<String> RUNNING = List.of("a", "b", "c");

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        Path root = Fixtures.scratch().toAbsolutePath();
        try (HieroMembers members = new HieroMembers(root, "partners")) {
            // So the test shows from its first day that members continue after years.
            RUNNING.forEach(each -> members.order(
                    each, "ahead", Long.toString(-Duration.ofDays(1000).toSeconds())));
            RUNNING.forEach(members::start);
            Registers<String> shop = members.of("a").registers("shop", String.class);
            shop.put("early", "in the state");
            Files.writeString(
                    folder.resolve("receipt.json"),
                    members.of("a").receipt("shop", "early").toJson());
            while (savedStates(root) < 2L * RUNNING.size()) { // the first is that of the founding
                shop.put("filler", "lets rounds pass");
            }
            Steps.carry(
                    members,
                    new Motion.Commit(List.of(members.of("a")
                            .registers("releases", String.class)
                            .putting("late", "in the events", Condition.absent()))));
        }
        for (String member : RUNNING) {
            Fixtures.copy(root.resolve(member), folder.resolve(member));
        }
        // The test has the real clock, and logs name the machine's paths.
        for (Path each : files(folder, ".*\\.log|settingsUsed.txt|ahead")) {
            Files.delete(each);
        }
        System.exit(0);
    }

    private static long savedStates(Path root) throws IOException {
        long count = 0;
        for (String member : RUNNING) {
            count += files(root.resolve(member, "engine/saved/hypha"), "stateMetadata.txt")
                    .size();
        }
        return count;
    }

    private static List<Path> files(Path folder, String names) throws IOException {
        try (Stream<Path> all = Files.exists(folder) ? Files.walk(folder) : Stream.empty()) {
            return all.filter(each -> each.getFileName().toString().matches(names))
                    .toList();
        }
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named("members.zip");
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void theLedgerHasAllWritesAndTakesMore(Path fixture, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path root)
            throws Exception {
        Fixtures.unpack(fixture, root);
        try (HieroMembers members = new HieroMembers(root, RUNNING)) {
            RUNNING.forEach(members::start);
            Ledger ledger = members.of("b");
            Registers<String> shop = ledger.registers("shop", String.class);

            Versioned<String> early = shop.get("early").orElseThrow();
            assertEquals("in the state", early.value());
            assertEquals(
                    "in the events",
                    ledger.registers("releases", String.class)
                            .get("late")
                            .orElseThrow()
                            .value());
            shop.put("early", "today", early.unchanged());
            for (Receipt each : List.of(
                    Receipt.parse(Files.readString(root.resolve("receipt.json"))), ledger.receipt("shop", "early"))) {
                assertEquals(0, each.verify(members.founding()).number());
            }
        }
    }
}
