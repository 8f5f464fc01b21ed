package dev.hypha.stream.connect;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.stream.DataType;
import dev.hypha.stream.TransactionalSinkContract;
import dev.hypha.stream.View;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DayFoldersTest extends TransactionalSinkContract {
    @TempDir
    Path folder;

    @Override
    protected FileSink<View> sink() {
        return FileSink.<View>into(folder).byDay(view -> LocalDate.ofEpochDay(Math.floorMod(view.user(), 3)));
    }

    @Override
    protected List<View> visible() throws InterruptedException {
        return FileSinkTest.read(JsonLines.<View>in(folder).matching("day=*/*"));
    }

    @Test
    void aBatchThatBreaksOffBetweenTwoDaysIsCompletedOnce() throws Exception {
        List<View> views = List.of(View.of("/", 0, 0), View.of("/", 1, 1));
        Path obstacle = Files.createFile(folder.resolve("day=1970-01-02"));
        try (var writer = sink().gzipped().openTransactions(context(0))) {
            assertThrows(IOException.class, () -> writer.publish(4, views));
            assertEquals(views.subList(0, 1), visible());
            assertEquals(4, writer.published());
            Files.delete(obstacle);
            Files.delete(FileSinkTest.files(folder.resolve("day=1970-01-01")).getFirst()); // as a consumer does
            writer.publish(4, views);
        }
        assertEquals(views.subList(1, 2), visible());
    }

    @Test
    void aFieldGivesTheDayInAZone() throws Exception {
        FileSink<View> sink = FileSink.<View>into(folder).gzipped();
        try (var writer = sink.byDay("at", ZoneId.of("America/Lima")).open(context(0))) {
            writer.write(List.of(View.of("/", 1, 1)));
        }
        assertHas(FileSinkTest.files(folder.resolve("day=1969-12-31")).toString(), ".jsonl.gz]");
        assertEquals(List.of(View.of("/", 1, 1)), visible());
        assertHas(
                assertThrows(
                        IllegalArgumentException.class,
                        () -> sink.byDay("page", ZoneOffset.UTC).check(DataType.of(View.class))),
                "one of [at], was 'page'");
    }
}
