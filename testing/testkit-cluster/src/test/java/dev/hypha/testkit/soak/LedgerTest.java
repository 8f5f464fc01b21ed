package dev.hypha.testkit.soak;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.mix.CallEvent;
import dev.hypha.testkit.internal.mix.CallEvent.Kind;
import dev.hypha.testkit.internal.mix.Checker;
import dev.hypha.testkit.internal.mix.Circumstances.Trouble;
import dev.hypha.testkit.internal.mix.EventFiles;
import dev.hypha.testkit.internal.mix.Feature;
import dev.hypha.testkit.internal.mix.Mix;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The events of other processes reach the checker, also late ones.
class LedgerTest {
    @TempDir
    Path folder;

    private Ledger ledger;
    private Mix mix;

    @BeforeEach
    void open() {
        ledger = new Ledger(Optional.of(new EventFiles(folder)), Duration.ZERO);
        mix = ledger.open(
                -1,
                Feature.DETACHED,
                Feature.RETRIES,
                Feature.KEYS,
                Feature.DEADLINES,
                Feature.CANCELS,
                Feature.SCOPES);
    }

    @AfterEach
    void close() {
        ledger.close();
    }

    private void write(String call, String detail, Kind... kinds) {
        for (Kind kind : kinds) {
            new EventFiles(folder)
                    .record(mix.seed(), new CallEvent(System.nanoTime(), "node-1", call, kind, call, 1, detail));
        }
    }

    private String balance(Mix of, Leaks leaks) throws Exception {
        return String.join("\n", ledger.balance(of, EnumSet.allOf(Trouble.class), Set.of(), leaks));
    }

    @Test
    void callsAreCountedByTheirOutcomes() throws Exception {
        write("1", "", Kind.SPAWNED, Kind.STARTED, Kind.ENDED, Kind.SUCCEEDED, Kind.SUCCEEDED);
        write("2", "Lost HYP", Kind.SPAWNED, Kind.FAILED);
        write("3", "Rejected HYP", Kind.SPAWNED, Kind.FAILED_UNRUN);
        write("1/1.1", "Lost HYP", Kind.SPAWNED, Kind.FAILED);
        Files.writeString(folder.resolve("killed.ledger"), mix.seed() + " half a li");

        assertEquals("", balance(mix, Leaks.UNCHECKED));
        assertEquals(
                "accepted 3 = succeeded 1 + failed 1 + lost 1; nested 1",
                ledger.counts().toString());
    }

    @Test
    void aMissingOutcomeAndALeakAreFound() throws Exception {
        write("1", "", Kind.SPAWNED);

        assertHas(balance(mix, () -> Checker.checkHeld("node-1", Map.of("slots", 1L))), "ONE_OUTCOME", "NOTHING_HELD");
        assertHas(ledger.counts().toString(), "DOES NOT ADD UP");
    }

    @Test
    void aStartInALaterRoundIsFound() throws Exception {
        write("1", "Lost größer", Kind.SPAWNED, Kind.STARTED, Kind.FAILED);
        write("2", "Rejected HYP", Kind.SPAWNED, Kind.FAILED_UNRUN);
        assertEquals("", balance(mix, Leaks.UNCHECKED));
        write("1", "", Kind.STARTED);
        write("2", "", Kind.STARTED);

        assertHas(balance(ledger.open(-2), Leaks.UNCHECKED), "AT_MOST_ONCE", "MAY_HAVE_RUN");
    }
}
