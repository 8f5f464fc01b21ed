package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hypha.testkit.internal.Fixtures;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Parked parents keep their answers, messages and compensations in the form in which they were first stored.
@Timeout(180)
class ParkedFormatTest extends WithWorkers {
    private static final Instant BEGIN = Instant.parse("2060-01-01T00:00:00Z");

    private static String order() throws InterruptedException {
        Durable own = Durable.current();
        own.compensate("refund", once("refund"));
        own.refuseCancel();
        Submitted<String> late = own.step("late", once("late"), Start.after(ofDays(1)));
        List<Object> seen = new ArrayList<>(
                List.of(late.outcome(Duration.ZERO), late.status().state()));
        seen.add(own.submit("voucher", once("voucher")).join());
        seen.add(own.awaitFirst("first", FOR_EVER, Event.step("late"), Event.message("paid")));
        seen.add(late.outcome(FOR_EVER).isPresent());
        seen.add(own.receive("payment", "paid", Integer.class, Duration.ZERO));
        throw new IllegalStateException(seen.toString());
    }

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws Exception {
        ParkedFormatTest test = new ParkedFormatTest();
        test.database = TestDatabase.sqlite(Fixtures.scratch().resolve("calls.db"));
        test.waitingBytes = 0;
        test.setClock(BEGIN);
        test.start();
        test.submitParent("order", ParkedFormatTest::order);
        test.durable.send("order", "paid", "1", 500);
        test.awaitReason("order", "/late'");
        test.awaitParked(1);
        test.killAndDump(Path.of(arguments[0], "parked-1.sql"));
        System.exit(0);
    }

    @Test
    void aParkedParentContinues() throws Exception {
        restore(Path.of("src/test/resources/schema-1/parked-1.sql"));
        setClock(BEGIN.plus(ofHours(1)));
        scripts.define("order", ParkedFormatTest::order);
        start();
        assertFalse(durable.cancel("order"));
        advance(ofDays(8));
        assertHas(
                failureOf("order").message(),
                "[Optional.empty, DELAYED, voucher done, Optional[message 'paid'], true, Optional[500]]");
        awaitStarts("refund", 1);
        assertEquals(List.of("late", "order", "refund"), scripts.starts());
    }
}
