package dev.hypha.coordination.internal.client;

import dev.hypha.coordination.Change;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Reads;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Subscription;
import dev.hypha.coordination.Versioned;
import dev.hypha.coordination.Write;
import dev.hypha.coordination.internal.net.Background;
import dev.hypha.coordination.internal.net.Json;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Query;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.internal.state.Spaces;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The registers of one space.
record SpaceRegisters<V>(Requester requester, Background background, String space, Class<V> type)
        implements Registers<V> {
    private static final int BACKOFF_MILLIS_MAX = 50;

    SpaceRegisters {
        Spaces.checkSpace(space);
    }

    @Override
    public Optional<Versioned<V>> get(String key, Reads reads) throws InterruptedException {
        Spaces.checkKey(key);
        List<Result.Cell> cells = ((Result.Values) requester.read(new Query.Get(space, key), reads)).cells();
        return cells.isEmpty() ? Optional.empty() : Optional.of(versioned(cells.getFirst()));
    }

    @Override
    public Change.Reset<V> list(String prefix) throws InterruptedException {
        return reset((Result.Values) requester.read(new Query.Range(space, prefix), Reads.LINEARIZABLE));
    }

    @Override
    public Versioned<V> put(String key, V value, Condition condition) throws InterruptedException {
        return new Versioned<>(value, commit(putting(key, value, condition)));
    }

    @Override
    public Versioned<V> update(String key, Function<Optional<V>, V> change) throws InterruptedException {
        long begun = System.nanoTime();
        for (int round = 1; ; round++) {
            Optional<Versioned<V>> before = get(key);
            V next = change.apply(before.map(Versioned::value));
            try {
                return put(key, next, before.map(Versioned::unchanged).orElse(Condition.absent()));
            } catch (CoordinationException e) {
                if (e.kind() != CoordinationException.Kind.CONFLICT
                        || System.nanoTime() - begun > requester.timeout().toNanos()) {
                    throw e;
                }
            }
            Thread.sleep(ThreadLocalRandom.current().nextInt(Math.min(round, BACKOFF_MILLIS_MAX)));
        }
    }

    @Override
    public void delete(String key, Condition condition) throws InterruptedException {
        long unusedRevision = commit(deleting(key, condition));
    }

    private long commit(Write write) throws InterruptedException {
        return ((Result.Written) requester.propose(new Command.Transaction(List.of(write)))).revision();
    }

    @Override
    public Write putting(String key, V value, Condition condition) {
        return new Write(space, key, Optional.of(Json.write(value, key)), condition);
    }

    @Override
    public Write deleting(String key, Condition condition) {
        return new Write(space, key, Optional.empty(), condition);
    }

    @Override
    public Subscription watch(String prefix, long after, Consumer<Change<V>> listener) {
        String what = "the watch of '" + prefix + "' in the space " + space;
        AtomicLong position = new AtomicLong(after);
        Queue<Result.Cell> unreported = new ArrayDeque<>();
        return background.repeat(what, () -> {
            Result.@Nullable Cell next = unreported.poll();
            if (next != null) {
                Background.deliver(what, listener, () -> change(next));
                return true;
            }
            Query query = position.get() == 0
                    ? new Query.Range(space, prefix)
                    : new Query.ChangesAfter(space, prefix, position.get());
            Result result = requester.read(query, Reads.LINEARIZABLE);
            if (result instanceof Result.Values values) {
                Change<V> all = reset(values); // a reset must not be skipped, so a bad value makes the watch wait
                Background.deliver(what, listener, () -> all);
                position.set(values.revision());
            } else if (result instanceof Result.Changes changes) {
                unreported.addAll(changes.cells());
                position.set(changes.revision());
            }
            return true;
        });
    }

    private Change<V> change(Result.Cell cell) {
        return cell.json().isEmpty()
                ? new Change.Deleted<>(cell.key(), cell.revision())
                : new Change.Put<>(cell.key(), versioned(cell).value(), cell.revision());
    }

    private Change.Reset<V> reset(Result.Values values) {
        SortedMap<String, Versioned<V>> all = new TreeMap<>();
        values.cells().forEach(cell -> all.put(cell.key(), versioned(cell)));
        return new Change.Reset<>(Collections.unmodifiableSortedMap(all), values.revision());
    }

    private Versioned<V> versioned(Result.Cell cell) {
        return new Versioned<>(Json.read(cell.json().orElseThrow(), type, cell.key()), cell.revision());
    }
}
