package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Await;
import dev.hypha.testkit.internal.Fixtures;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A saga that was deleted before it was undone is read as it was first stored.
@Timeout(180)
class DeletedFormatTest extends WithWorkers {
    private static final Instant BEGIN = Instant.parse("2060-01-01T00:00:00Z");
    private static final Start KEYED = Start.NOW.limitedBy("customer", "17");

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws Exception {
        new DeletedFormatTest().write(Path.of(arguments[0], "deleted-1.sql"));
        System.exit(0);
    }

    private void write(Path file) throws Exception {
        database = TestDatabase.sqlite(Fixtures.scratch().resolve("calls.db"));
        setClock(BEGIN);
        start();
        durable.limit("customer", Limit.running(1));
        durable.operator().pause("test.once");
        scripts.define("saga", () -> {
            durable.compensate("release", once("release"));
            throw new IllegalStateException("sold out");
        });
        durable.submit("booking", repeatable("saga"), KEYED).outcome();
        durable.operator().delete("booking");
        killAndDump(file);
    }

    @Test
    void itsKeyWaitsAndThenItIsRemoved() throws Exception {
        restore(Path.of("src/test/resources/schema-1/deleted-1.sql"));
        setClock(BEGIN.plus(ofHours(1)));
        start();
        durable.submit("booking", repeatable("again"), KEYED);
        awaitReason("booking", "held by 'hypha:ended/1/booking' until its compensations have run");
        durable.operator().resume("test.once");

        assertEquals("again done", join("booking"));
        assertEquals(List.of("release", "again"), scripts.starts());
        Await.until(() -> durable.operator().describe("hypha:ended/1/booking").isEmpty());
    }
}
