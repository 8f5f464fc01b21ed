package dev.hypha.core.internal.remember;

import dev.hypha.Call;
import dev.hypha.Outcome;
import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.SharedValues;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.spi.internal.DataFiles;
import dev.hypha.spi.internal.Launcher;
import dev.hypha.spi.internal.NodeLog;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The results of one scope's calls in a folder. A result that cannot be stored or read only costs its call again, so
/// that is a warning. Thread safe.
public final class RememberedResults {
    /// The system property that keeps results after a change.
    static final String KEEP = "hypha.remember.keep";

    private static final Logger LOG = NodeLog.of(RememberedResults.class);
    private static final int FIRST_BYTES = 128;

    private final Path folder;
    private final Function<Call<?>, ValueCodec> codecs;
    private final FolderUse use;
    private final Function<FunctionDescriptor<?, ?>, FunctionWatch> watching;
    private final Map<FunctionDescriptor<?, ?>, FunctionWatch> watches = new ConcurrentHashMap<>();
    private final EarlierResults earlier;
    private final ResultWriter writer;
    private final Map<CallKey, Integer> occurrences = new ConcurrentHashMap<>();
    private final FileDigests digests = new FileDigests();
    private final LongAdder found = new LongAdder();
    private final Set<String> warned = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile boolean keeps = Boolean.getBoolean(KEEP);

    /// A call, and the code and conditions with which it would run now.
    public static final class Key {
        private final CallKey call;
        private final Fingerprint fingerprint;
        private final boolean isOfOtherScope;
        private final ArgumentFiles files;

        private Key(CallKey call, Fingerprint fingerprint, boolean isOfOtherScope, ArgumentFiles files) {
            this.files = files;
            this.isOfOtherScope = isOfOtherScope;
            this.call = call;
            this.fingerprint = fingerprint;
        }

        public CallKey call() {
            return call;
        }

        /// Whether a file of the arguments is no longer the one that was hashed.
        public boolean hasChangedFile() {
            return files.hasChanged();
        }

        private ResultKey ofResult() {
            return new ResultKey(call, fingerprint.hash());
        }
    }

    RememberedResults(
            Path folder,
            FolderUse use,
            Function<Call<?>, ValueCodec> codecs,
            Function<FunctionDescriptor<?, ?>, FunctionWatch> watching) {
        this.folder = folder;
        this.use = use;
        this.codecs = codecs;
        this.watching = watching;
        earlier = use.results();
        writer = new ResultWriter(earlier, failure -> warnOnce("stored", failure));
        writer.start();
    }

    /// Also takes the results of other code and conditions.
    public void keep() {
        keeps = true;
    }

    /// Counts a call, and returns its key. Empty if the arguments cannot be encoded, which the call itself reports.
    public Optional<Key> keyOf(Call<?> call) {
        if (!call.function().traits().idempotent()) {
            throw new IllegalArgumentException(
                    "HYP-CKPT-009 " + call.function().name() + " is not idempotent, and a scope"
                            + " that remembers may run a call twice; declare it with @DistributedFunction(idempotent = true),"
                            + " or spawn it in another scope");
        }
        ArgumentFiles files = new ArgumentFiles(digests);
        try {
            CallKey key = withFiles(call, files, () -> CallKey.of(call, call.function(), codecs.apply(call)));
            FunctionWatch watch = watches.computeIfAbsent(call.function(), watching);
            Fingerprint fingerprint = watch.fingerprint();
            store(call.function(), fingerprint);
            // A later scope wants new samples, but goes over other calls again to get the results that it has.
            int inRuntime = use.count(key);
            int inScope = occurrences.merge(key, 1, Integer::sum);
            int count = watch.varies() ? inRuntime : inScope;
            if (count > inScope && use.isFirstWarning("rounds of " + call.function())) {
                LOG.warn(
                        "HYP-CKPT-013 calls of {} do not get the results that equal calls of an earlier scope have in {}, because their"
                                + " code or its libraries can draw random numbers or read the clock. To retry, pass only the failed inputs",
                        call.function().name(),
                        folder);
            }
            return Optional.of(new Key(key.repeated(count - 1), fingerprint, count < inRuntime, files));
        } catch (RuntimeException | StackOverflowError e) {
            if (!files.hasUnreadable()) {
                warnOnce("stored", e);
            }
            return Optional.empty();
        }
    }

    private static <T extends @Nullable Object> T withFiles(Call<?> call, DataFiles.Form form, Supplier<T> coding) {
        return call.function().declaredOptions().hasFiles() ? DataFiles.with(form, coding) : coding.get();
    }

    private void store(FunctionDescriptor<?, ?> function, Fingerprint fingerprint) {
        try {
            earlier.fingerprints().add(function.id(), fingerprint);
        } catch (CheckpointException e) {
            warnOnce("stored", e); // the results of a folder that is read-only are still good
        }
    }

    /// The result of an earlier run.
    public <R> Optional<Outcome.Success<@Nullable R>> find(Key key, Call<R> call) {
        ResultFiles files = new ResultFiles(folder, key.ofResult());
        try {
            return choose(key, call.function()).flatMap(earlier::bytesOf).map(bytes -> {
                Map<Class<?>, Set<String>> storedFields = new HashMap<>();
                WireReader in = new WireReader(codecs.apply(call).forStore(storedFields::put), ByteBuffer.wrap(bytes));
                @Nullable
                R result = RememberedResults.<@Nullable R>withFiles(
                        call, files, () -> call.function().readResult(in));
                in.expectEnd();
                storedFields.forEach(RememberedResults::checkComplete);
                found.increment();
                if (key.isOfOtherScope && use.isFirstWarning("rounds of " + call.function())) {
                    LOG.warn(
                            "HYP-CKPT-013 calls of {} get the results that equal calls of an earlier scope have in {}."
                                    + " If each round should run anew, pass its number as an argument",
                            call.function().name(),
                            folder);
                }
                Launcher.current().ifPresent(launcher -> launcher.countRemembered(call));
                return new Outcome.Success<@Nullable R>(result);
            });
        } catch (RuntimeException e) {
            warnOnce(
                    "read",
                    files.hasDamaged() ? "their files were changed or deleted, in that folder or as saved outputs" : e);
            return Optional.empty();
        }
    }

    private Optional<EarlierResults.Stored> choose(Key key, FunctionDescriptor<?, ?> function) {
        List<EarlierResults.Stored> all = earlier.find(key.call);
        for (EarlierResults.Stored each : all) {
            if (earlier.fingerprints().hashOf(function.id(), each.key()) == key.fingerprint.hash()) {
                if (each.key().fingerprint() == ResultKey.UNRECORDED && use.isFirstWarning(ResultPiece.FIRST_SCOPE)) {
                    LOG.warn(
                            "HYP-CKPT-011 {} has results of an older release, which did not record their code."
                                    + " They are used; delete the folder if they were made with other code or settings",
                            folder);
                }
                return Optional.of(each);
            }
        }
        if (!all.isEmpty() && use.isFirstWarning(function.toString() + keeps)) {
            LOG.warn(
                    "HYP-CKPT-010 since results of {} were stored in {}, this has changed: {}. {}",
                    function.name(),
                    folder,
                    earlier.fingerprints()
                            .find(function.id(), all.getFirst().key())
                            .map(key.fingerprint::changesSince)
                            .orElse("its code or what that reads"),
                    keeps
                            ? "They are used all the same, as requested"
                            : "Those calls run again; to use the results instead, start with "
                                    + (Launcher.current().isPresent() ? "--keep-results" : "-D" + KEEP + "=true"));
        }
        return keeps ? all.stream().findFirst() : Optional.empty();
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
    public <R> void add(Key key, Call<R> call, @Nullable R result) {
        try {
            WireWriter out =
                    new WireWriter(codecs.apply(call).forStore((_, _) -> {}), ByteBuffer.allocate(FIRST_BYTES));
            ScopedValue.where(SharedValues.STORING, true).run(() -> {
                var _ = withFiles(call, new ResultFiles(folder, key.ofResult()), () -> {
                    call.function().writeResult(result, out);
                    return out;
                });
            });
            byte[] bytes = new byte[out.buffer().position()];
            out.buffer().get(0, bytes);
            writer.add(key.ofResult(), bytes);
        } catch (RuntimeException e) {
            warnOnce("stored", e);
        }
    }

    private void warnOnce(String action, Object cause) {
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
            if (found() > 0) {
                LOG.info("{} results were remembered in {}, and needed no call", found(), folder);
            }
        }
    }
}
