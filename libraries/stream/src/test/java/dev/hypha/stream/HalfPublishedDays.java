package dev.hypha.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.stream.connect.FileSink;
import dev.hypha.stream.spi.Sink;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/// A sink by day that has finished one batch, and whose next one has broken off between its two days.
public final class HalfPublishedDays {
    private static final Sink.Context<View> LANE =
            new Sink.Context<>("4f1c.out.0", DataType.of(View.class), Optional.empty());
    private static final List<View> FINISHED = List.of(View.of("/finished", 0, 0));
    private static final View MISSING = View.of("/missing", 1, 2);
    private static final List<View> BROKEN = List.of(View.of("/published", 0, 1), MISSING);

    private HalfPublishedDays() {}

    private static LocalDate dayOf(View view) {
        return LocalDate.ofEpochDay(view.user());
    }

    /// Leaves two files in the first day, and none in the second.
    public static void begin(FileSink<View> sink) throws Exception {
        try (var whole = sink.byDay(HalfPublishedDays::dayOf).openTransactions(LANE)) {
            whole.publish(3, FINISHED);
        }
        // The sink goes through the results to count them, to write the first day, and for the others.
        AtomicInteger passes = new AtomicInteger();
        try (var broken = sink.byDay(view -> {
                    if (view.equals(MISSING) && passes.incrementAndGet() > 2) {
                        throw new IllegalStateException("the worker is lost");
                    }
                    return dayOf(view);
                })
                .openTransactions(LANE)) {
            assertThrows(IllegalStateException.class, () -> broken.publish(4, BROKEN));
        }
    }

    /// Publishes both batches again, of which only the result `/missing` is new.
    public static void finish(FileSink<View> sink) throws Exception {
        try (var resumed = sink.byDay(HalfPublishedDays::dayOf).openTransactions(LANE)) {
            assertEquals(4, resumed.published());
            resumed.publish(3, List.of(View.of("/repeated", 2, 0)));
            resumed.publish(4, BROKEN);
        }
    }
}
