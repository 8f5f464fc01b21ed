package dev.hypha.core.internal.remember;

import dev.hypha.Call;
import dev.hypha.Outcome;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.FileCheckpointStore;
import dev.hypha.spi.SharedValues;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.spi.internal.Launcher;
import dev.hypha.spi.internal.NodeLog;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The results of one scope's calls in a folder. A result that cannot be stored or read only costs its call again, so
/// that is a warning. Thread safe.
public final class RememberedResults {
    private static final Logger LOG = NodeLog.of(RememberedResults.class);
    private static final int FIRST_BYTES = 128;

    private final Path folder;
    private final Function<Call<?>, ValueCodec> codecs;
    private final CheckpointStore store;
    private final EarlierResults earlier;
    private final ResultWriter writer;
    private final Map<CallKey, Integer> occurrences = new ConcurrentHashMap<>();
    private final LongAdder found = new LongAdder();
    private final Set<String> warned = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean closed = new AtomicBoolean();

    /// Creates the folder, or reads it.
    ///
    /// @param codecs gives the codec that knows the types of a call
    public RememberedResults(Path folder, Function<Call<?>, ValueCodec> codecs) {
        this.folder = folder;
        this.codecs = codecs;
        store = FileCheckpointStore.open(folder);
        earlier = new EarlierResults(store);
        writer = new ResultWriter(store, failure -> warnOnce("stored", failure));
        writer.start();
    }

    /// Counts a call, and returns its key. Empty if the arguments cannot be encoded, which the call itself reports.
    public Optional<CallKey> keyOf(Call<?> call) {
        if (!call.function().traits().idempotent()) {
            throw new IllegalArgumentException(
                    "HYP-CKPT-009 " + call.function().name() + " is not idempotent, and a scope"
                            + " that remembers may run a call twice; declare it with @DistributedFunction(idempotent = true),"
                            + " or spawn it in another scope");
        }
        try {
            CallKey key = CallKey.of(call, call.function(), codecs.apply(call));
            return Optional.of(key.repeated(occurrences.merge(key, 1, Integer::sum) - 1));
        } catch (RuntimeException | StackOverflowError e) {
            warnOnce("stored", e);
            return Optional.empty();
        }
    }

    /// The result of an earlier run.
    public <R> Optional<Outcome.Success<@Nullable R>> find(CallKey key, Call<R> call) {
        try {
            return earlier.find(key).map(bytes -> {
                Map<Class<?>, Set<String>> storedFields = new HashMap<>();
                WireReader in = new WireReader(codecs.apply(call).forStore(storedFields::put), ByteBuffer.wrap(bytes));
                @Nullable R result = call.function().readResult(in);
                in.expectEnd();
                storedFields.forEach(RememberedResults::checkComplete);
                found.increment();
                Launcher.current().ifPresent(Launcher::countRemembered);
                return new Outcome.Success<@Nullable R>(result);
            });
        } catch (RuntimeException e) {
            warnOnce("read", e);
            return Optional.empty();
        }
    }

    /// The codec fills a field that was added or renamed with zero, which no call has returned.
    private static void checkComplete(Class<?> type, Set<String> storedFields) {
        if (storedFields.isEmpty() && !type.isRecord()) {
            return; // it has a form of its own
        }
        for (Class<?> each = type; each != null && each.getClassLoader() != null; each = each.getSuperclass()) {
            for (Field field : each.getDeclaredFields()) {
                boolean travels = (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0;
                if (travels && !storedFields.contains(field.getName())) {
                    throw new IllegalStateException(
                            type.getName() + " was stored without its field " + field.getName());
                }
            }
        }
    }

    /// Encodes a result now, and stores it soon. It may wait for the disk.
    public <R> void add(CallKey key, Call<R> call, @Nullable R result) {
        try {
            WireWriter out =
                    new WireWriter(codecs.apply(call).forStore((_, _) -> {}), ByteBuffer.allocate(FIRST_BYTES));
            ScopedValue.where(SharedValues.STORING, true)
                    .run(() -> call.function().writeResult(result, out));
            byte[] bytes = new byte[out.buffer().position()];
            out.buffer().get(0, bytes);
            writer.add(key, bytes);
        } catch (RuntimeException e) {
            warnOnce("stored", e);
        }
    }

    private void warnOnce(String action, Throwable cause) {
        if (warned.add(action)) {
            LOG.warn(
                    "HYP-CKPT-008 some results cannot be {} in {}, so their calls are not skipped: {}",
                    action,
                    folder,
                    cause.toString());
        }
    }

    /// How many results [#find] has returned.
    public long found() {
        return found.sum();
    }

    /// Stores the rest. A second time does nothing.
    public void close() {
        if (closed.compareAndSet(false, true)) {
            writer.close();
            store.close();
            if (found() > 0) {
                LOG.info("{} results were remembered in {}, and needed no call", found(), folder);
            }
        }
    }
}
