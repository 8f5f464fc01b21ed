package dev.hypha.stream.internal.files;

import dev.hypha.spi.internal.Iterables;
import dev.hypha.spi.internal.Thresholds;
import dev.hypha.stream.spi.Sink;
import dev.hypha.stream.spi.TransactionalSink;
import dev.hypha.text.internal.PathPartitions;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Sorts results into a sink for each day.
///
/// Each of those publishes a number once, so a batch that was broken off is simply repeated. The sink of the top folder
/// gets no results, only two markers: the number that was begun last, and the one that all its days have.
///
/// @param top the sink of the folder that has the days
/// @param below makes the sink of a subfolder
public record DayFolders<T>(
        TransactionalSink<T> top, Function<String, TransactionalSink<T>> below, Function<? super T, LocalDate> dayOf)
        implements TransactionalSink<T> {
    /// Results are much larger as objects than as the bytes of their batch, so only so many are held.
    private static final int HELD_MAX = Thresholds.of(100_000, 3);

    private static final int WRITERS_MAX = 8;

    private interface Receiver<T> {
        void accept(LocalDate day, Iterable<T> results) throws IOException, InterruptedException;
    }

    public static String nameOf(LocalDate day) {
        return PathPartitions.DAY + "=" + day;
    }

    private static <T> Sink.Context<T> sublane(Sink.Context<T> context, Object name) {
        return new Sink.Context<>(context.lane() + "." + name, context.type(), context.runtime());
    }

    private void forEachDay(Iterable<T> results, Receiver<T> receiver) throws IOException, InterruptedException {
        NavigableMap<LocalDate, Long> counts =
                Iterables.stream(results).collect(Collectors.groupingBy(dayOf, TreeMap::new, Collectors.counting()));
        while (!counts.isEmpty()) {
            LocalDate first = counts.pollFirstEntry().getKey();
            receiver.accept(
                    first,
                    () -> Iterables.stream(results)
                            .filter(each -> dayOf.apply(each).equals(first))
                            .iterator());
            Map<LocalDate, List<T>> held = new TreeMap<>();
            for (long room = HELD_MAX; !counts.isEmpty() && counts.firstEntry().getValue() <= room; ) {
                held.put(counts.firstKey(), new ArrayList<>());
                room -= counts.pollFirstEntry().getValue();
            }
            if (!held.isEmpty()) {
                results.forEach(
                        each -> Optional.ofNullable(held.get(dayOf.apply(each))).ifPresent(ofDay -> ofDay.add(each)));
            }
            for (Map.Entry<LocalDate, List<T>> each : held.entrySet()) {
                receiver.accept(each.getKey(), each.getValue());
            }
        }
    }

    @Override
    public Sink.Writer<T> open(Sink.Context<T> context) throws IOException {
        top.open(context).close(); // so that a wrong path shows early
        SequencedMap<LocalDate, Sink.Writer<T>> writers = new LinkedHashMap<>();
        return new Sink.Writer<>() {
            @Override
            public void write(Iterable<T> results) throws IOException, InterruptedException {
                forEachDay(results, (day, ofDay) -> {
                    Sink.Writer<T> known = writers.get(day);
                    Sink.Writer<T> writer =
                            known != null ? known : below.apply(nameOf(day)).open(sublane(context, day));
                    writers.putLast(day, writer);
                    writer.write(ofDay);
                    closeAllBut(WRITERS_MAX);
                });
            }

            private void closeAllBut(int kept) throws IOException {
                while (writers.size() > kept) {
                    writers.pollFirstEntry().getValue().close();
                }
            }

            @Override
            public void close() throws IOException {
                closeAllBut(0);
            }
        };
    }

    /// The transactions of files and objects hold nothing that must be closed.
    @Override
    public TransactionalSink.Transactions<T> openTransactions(Sink.Context<T> context) throws IOException {
        TransactionalSink.Transactions<T> finished = top.openTransactions(context);
        TransactionalSink.Transactions<T> begun = top.openTransactions(sublane(context, "begun"));
        return new TransactionalSink.Transactions<>() {
            @Override
            public long published() throws IOException, InterruptedException {
                return Math.max(begun.published(), finished.published());
            }

            @Override
            public void publish(long number, Iterable<T> results) throws IOException, InterruptedException {
                if (finished.published() < number) {
                    begun.publish(number, List.of());
                    forEachDay(
                            results,
                            (day, ofDay) -> below.apply(nameOf(day))
                                    .openTransactions(sublane(context, day))
                                    .publish(number, ofDay));
                    finished.publish(number, List.of());
                }
            }
        };
    }
}
