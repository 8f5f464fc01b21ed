package dev.hypha.coordination.internal.client;

import com.fasterxml.jackson.databind.JavaType;
import dev.hypha.coordination.Change;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.Reads;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Subscription;
import dev.hypha.coordination.UnreadableValue;
import dev.hypha.coordination.Versioned;
import dev.hypha.coordination.Write;
import dev.hypha.coordination.internal.json.Json;
import dev.hypha.coordination.internal.json.UnknownFields;
import dev.hypha.coordination.internal.net.Background;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Query;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.coordination.internal.state.Spaces;
import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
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
import org.slf4j.Logger;

/// The registers of one space.
record SpaceRegisters<V>(Requester requester, Background background, String space, JavaType type)
        implements Registers<V> {
    private static final Logger LOG = NodeLog.of(Registers.class);
    private static final int BACKOFF_MILLIS_MAX = 50;

    SpaceRegisters {
        Spaces.checkSpace(space);
    }

    @Override
    public Optional<Versioned<V>> get(String key, Reads reads) throws InterruptedException {
        return cell(key, reads).map(this::versioned);
    }

    private Optional<Result.Cell> cell(String key, Reads reads) throws InterruptedException {
        Spaces.checkKey(key);
        return ((Result.Values) requester.read(new Query.Get(space, key), reads))
                .cells().stream().findAny();
    }

    @Override
    public Change.Reset<V> list(String prefix) throws InterruptedException {
        return reset((Result.Values) requester.read(new Query.Range(space, prefix), Reads.LINEARIZABLE), bad -> {
            throw bad.failure();
        });
    }

    @Override
    public Versioned<V> putFor(String key, V value, Duration ttl, Condition condition) throws InterruptedException {
        return new Versioned<>(value, commit(new Command.Expiring(only(putting(key, value, condition)), ttl)));
    }

    @Override
    public Versioned<V> putWhile(String key, V value, Hold owner, Condition condition) throws InterruptedException {
        // As a condition, the lock is also checked to be of this space.
        Condition.Held held = new Condition.Held(owner.lock(), owner.token());
        return new Versioned<>(value, commit(new Command.Owned(only(putting(key, value, condition.and(held))), held)));
    }

    @Override
    public Versioned<V> put(String key, V value, Condition condition) throws InterruptedException {
        return new Versioned<>(value, commit(only(putting(key, value, condition))));
    }

    @Override
    public Versioned<V> update(String key, Function<Optional<V>, V> change) throws InterruptedException {
        long begun = System.nanoTime();
        for (int round = 1; ; round++) {
            Optional<Result.Cell> stored = cell(key, Reads.LINEARIZABLE);
            Optional<Versioned<V>> before = stored.map(this::versioned);
            V next = change.apply(before.map(Versioned::value));
            String json = Json.writeRegister(next, type, key);
            String whole = stored.flatMap(Result.Cell::json)
                    .map(old -> UnknownFields.keep(old, json, type, key))
                    .orElse(json);
            Condition unchanged = before.map(Versioned::unchanged).orElse(Condition.absent());
            try {
                return new Versioned<>(next, commit(only(new Write(space, key, Optional.of(whole), unchanged))));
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
        long unusedRevision = commit(only(deleting(key, condition)));
    }

    @Override
    public int deleteAll(String prefix) throws InterruptedException {
        return ((Result.Removed) requester.propose(new Command.DeletePrefix(space, prefix))).registers();
    }

    private static Command.Transaction only(Write write) {
        return new Command.Transaction(List.of(write));
    }

    private long commit(Command command) throws InterruptedException {
        return ((Result.Written) requester.propose(command)).revision();
    }

    @Override
    public Write putting(String key, V value, Condition condition) {
        return new Write(space, key, Optional.of(Json.writeRegister(value, type, key)), condition);
    }

    @Override
    public Write deleting(String key, Condition condition) {
        return new Write(space, key, Optional.empty(), condition);
    }

    @Override
    public Subscription watch(String prefix, long after, Consumer<Change<V>> listener) {
        return watch(
                prefix, after, listener, bad -> LOG.warn("{} leaves a register out: {}", watchOf(prefix), bad.why()));
    }

    private String watchOf(String prefix) {
        return "the watch of '" + prefix + "' in the space " + space;
    }

    @Override
    public Subscription watch(
            String prefix, long after, Consumer<Change<V>> listener, Consumer<UnreadableValue> unreadable) {
        String what = watchOf(prefix);
        AtomicLong position = new AtomicLong(after);
        Queue<Runnable> unreported = new ArrayDeque<>();
        return background.repeat(what, () -> {
            @Nullable Runnable next = unreported.poll();
            if (next != null) {
                Background.deliver(what, Runnable::run, () -> next);
                return true;
            }
            Query query = position.get() == 0
                    ? new Query.Range(space, prefix)
                    : new Query.ChangesAfter(space, prefix, position.get());
            Result result = requester.read(query, Reads.LINEARIZABLE);
            if (result instanceof Result.Values values) {
                List<BadCell> bad = new ArrayList<>();
                Change<V> all = reset(values, bad::add);
                unreported.add(() -> listener.accept(all));
                bad.forEach(each -> unreported.add(() -> unreadable.accept(each.described())));
                position.set(values.revision());
            } else if (result instanceof Result.Changes changes) {
                changes.cells()
                        .forEach(cell -> unreported.add(() -> change(cell, bad -> unreadable.accept(bad.described()))
                                .ifPresent(listener)));
                position.set(changes.revision());
            }
            return true;
        });
    }

    private record BadCell(Result.Cell cell, CoordinationException failure) {
        UnreadableValue described() {
            return new UnreadableValue(
                    cell.key(), cell.revision(), cell.json().orElseThrow(), String.valueOf(failure.getMessage()));
        }
    }

    private Optional<Change<V>> change(Result.Cell cell, Consumer<BadCell> bad) {
        return cell.json().isEmpty()
                ? Optional.of(new Change.Deleted<>(cell.key(), cell.revision()))
                : tryReading(cell, bad).map(read -> new Change.Put<>(cell.key(), read.value(), cell.revision()));
    }

    private Change.Reset<V> reset(Result.Values values, Consumer<BadCell> bad) {
        SortedMap<String, Versioned<V>> all = new TreeMap<>();
        values.cells().forEach(cell -> tryReading(cell, bad).ifPresent(read -> all.put(cell.key(), read)));
        return new Change.Reset<>(Collections.unmodifiableSortedMap(all), values.revision());
    }

    private Optional<Versioned<V>> tryReading(Result.Cell cell, Consumer<BadCell> bad) {
        try {
            return Optional.of(versioned(cell));
        } catch (CoordinationException e) {
            bad.accept(new BadCell(cell, e));
            return Optional.empty();
        }
    }

    private Versioned<V> versioned(Result.Cell cell) {
        @SuppressWarnings("unchecked") // the type was made from V
        V value = (V) Json.read(cell.json().orElseThrow(), type, cell.key());
        return new Versioned<>(value, cell.revision());
    }
}
