package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.once;
import static dev.hypha.durable.ScriptsCalls.repeatable;
import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A saga that was deleted before it was undone is read as it was first stored.
@Timeout(180)
class DeletedFormatTest extends WithWorkers {
    private static final Instant BEGIN = Instant.parse("2060-01-01T00:00:00Z");
    private static final Start KEYED = Start.NOW.limitedBy("customer", "17");

    /// Writes the fixtures into a folder.
    public static void main(String[] arguments) throws Exception {
        RowFixtures.write(arguments[0], "deleted", DeletedFormatTest::new, DeletedFormatTest::write);
        System.exit(0);
    }

    private void write(Path file) throws Exception {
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

    static List<Path> fixtures() throws IOException {
        return RowFixtures.ofSqlite("deleted");
    }

    static List<Path> postgresFixtures() throws IOException {
        return RowFixtures.ofPostgres("deleted");
    }

    @ParameterizedTest
    @MethodSource("postgresFixtures")
    @Tag("process")
    void itsKeyWaitsAndThenItIsRemovedOnPostgres(Path fixture) throws Exception {
        itsKeyWaitsAndThenItIsRemoved(fixture);
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void itsKeyWaitsAndThenItIsRemoved(Path fixture) throws Exception {
        restore(fixture);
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
