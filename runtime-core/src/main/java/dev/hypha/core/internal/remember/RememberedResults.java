package dev.hypha.core.internal.remember;

import dev.hypha.Call;
import dev.hypha.Outcome;
import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.core.internal.hosting.Propagators;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The results of one scope's calls in a folder or a bucket. A result that cannot be stored or read only costs its call
/// again, so that is a warning. Thread safe.
public final class RememberedResults {
    private static final Logger LOG = NodeLog.of(RememberedResults.class);
    private static final int FIRST_BYTES = 128;

    private final ResultHome folder;
    private final Function<Call<?>, ValueCodec> codecs;
    private final Propagators propagators;
    private final FolderUse use;
    private final Function<FunctionDescriptor<?, ?>, FunctionWatch> watching;
    private final Map<FunctionDescriptor<?, ?>, FunctionWatch> watches = new ConcurrentHashMap<>();
    private final EarlierResults earlier;
    private final ResultWriter writer;
    private final ScopeRound round;
    private final ResultChoice choice;
    private final Map<CallKey, Integer> occurrencesInFirstFormat = new ConcurrentHashMap<>();
    private final Map<WithTools, Long> hashesWithTools = new ConcurrentHashMap<>();
    private final FileDigests digests;
    private final ResultHome.KeptFiles keptFiles;
    private final LongAdder found = new LongAdder();
    private final Set<String> warned = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean closed = new AtomicBoolean();

    private record WithTools(long function, long fingerprint, Map<String, Long> tools) {}

    /// A call, and the code and conditions with which it would run now.
    public static final class Key {
        private final CallKey call;
        private final CallKey inFirstFormat;
        private final Fingerprint fingerprint;
        private final Tools tools;
        private final boolean isOfOtherScope;
        private final ArgumentFiles files;

        private Key(
                CallKey call,
                CallKey inFirstFormat,
                Fingerprint fingerprint,
                Tools tools,
                boolean isOfOtherScope,
                ArgumentFiles files) {
            this.tools = tools;
            this.files = files;
            this.isOfOtherScope = isOfOtherScope;
            this.call = call;
            this.inFirstFormat = inFirstFormat;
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
            ResultHome folder,
            FolderUse use,
            RememberOptions options,
            FileDigests digests,
            Function<Call<?>, ValueCodec> codecs,
            Propagators propagators,
            Function<FunctionDescriptor<?, ?>, FunctionWatch> watching) {
        this.folder = folder;
        this.use = use;
        this.digests = digests;
        this.codecs = codecs;
        this.propagators = propagators;
        this.watching = watching;
        keptFiles = folder.files(digests);
        earlier = use.results();
        round = new ScopeRound(use, options.rounds());
        choice = new ResultChoice(folder, use, earlier.fingerprints(), options);
        writer = new ResultWriter(earlier, failure -> warnOnce("stored", failure));
        writer.start();
    }

    /// Also takes the results of other code and conditions.
    public void keep() {
        choice.keep();
    }

    /// Notes that a call has failed, so that a later scope with equal calls may be a retry.
    public void noteFailure() {
        round.noteFailure();
    }

    /// Counts a call, and returns its key. Empty if the arguments cannot be encoded, which the call itself reports.
    public Optional<Key> keyOf(Call<?> call) {
        if (!call.function().traits().idempotent()) {
            throw new IllegalArgumentException(
                    "HYP-CKPT-009 " + call.function().name() + " is not idempotent, and a scope"
                            + " that remembers may run a call twice; declare it with @DistributedFunction(idempotent = true),"
                            + " or spawn it in another scope");
        }
        if (call.function().declaredOptions().hasKeptValues()) {
            warnOnce("kept", "they take or return a Kept or buckets, which end with their pipeline");
            return Optional.empty();
        }
        ArgumentFiles files = new ArgumentFiles(digests);
        SortedMap<String, String> propagated = propagators.captureFor(call.function());
        try {
            CallKey key = withFiles(call, files, () -> CallKey.of(call, codecs.apply(call)))
                    .with(propagated, codecs.apply(call));
            FunctionWatch watch = watches.computeIfAbsent(call.function(), watching);
            Fingerprint fingerprint = watch.fingerprint();
            var _ = store(call.function(), fingerprint);
            ScopeRound.Turn turn = round.next(key, watch.variation());
            if (turn.skipped() > 0 && !turn.isOfOtherScope()) {
                warnOfNewRound(call.function());
            }
            CallKey numbered = key.repeated(turn.number());
            return Optional.of(new Key(
                    numbered,
                    propagated.isEmpty() ? inFirstFormat(call, turn).orElse(numbered) : numbered,
                    fingerprint,
                    watch.tools(),
                    turn.isOfOtherScope(),
                    files));
        } catch (RuntimeException | StackOverflowError e) {
            if (!files.hasUnreadable()) {
                warnOnce("stored", e);
            }
            return Optional.empty();
        }
    }

    private void warnOfNewRound(FunctionDescriptor<?, ?> function) {
        if (round.isGuessed() && use.isFirstWarning("rounds of " + function)) {
            LOG.warn(
                    "HYP-CKPT-013 calls of {} do not get the results that equal calls of an earlier scope have in {}, because their"
                            + " code or its libraries can draw random numbers or read the clock. To get them, start with -D{}=reuse",
                    function.name(),
                    folder,
                    RememberOptions.ROUNDS);
        }
    }

    /// That format knows no files, and counts calls as equal that differ in the order of a wrapped set.
    private Optional<CallKey> inFirstFormat(Call<?> call, ScopeRound.Turn turn) {
        if (!earlier.hasFirstFormat() || call.function().declaredOptions().hasFiles()) {
            return Optional.empty();
        }
        CallKey key = CallKey.ofFirstFormat(call, codecs.apply(call));
        return Optional.of(key.repeated(occurrencesInFirstFormat.merge(key, 1, Integer::sum) - 1 + turn.skipped()));
    }

    private static <T extends @Nullable Object> T withFiles(Call<?> call, DataFiles.Form form, Supplier<T> coding) {
        return call.function().declaredOptions().hasFiles() ? DataFiles.with(form, coding) : coding.get();
    }

    private boolean store(FunctionDescriptor<?, ?> function, Fingerprint fingerprint) {
        try {
            return earlier.fingerprints().add(function.id(), fingerprint);
        } catch (CheckpointException e) {
            warnOnce("stored", e); // the results of a folder that is read-only are still good
            return false;
        }
    }

    /// A later run can compare the tools of a result only if the folder has their fingerprint. Otherwise the result
    /// is stored without them.
    private ResultKey withTools(Key key, FunctionDescriptor<?, ?> function, Map<String, Long> programs) {
        Map<String, Long> tools = key.tools.partsOf(programs);
        if (tools.isEmpty()) {
            return key.ofResult();
        }
        long hash = hashesWithTools.computeIfAbsent(new WithTools(function.id(), key.fingerprint.hash(), tools), _ -> {
            choice.compareToolsAgain();
            Fingerprint whole = key.fingerprint.with(tools);
            return (store(function, whole) ? whole : key.fingerprint).hash();
        });
        return new ResultKey(key.call, hash);
    }

    /// The result of an earlier run.
    public <R> Optional<Outcome.Success<@Nullable R>> find(Key key, Call<R> call) {
        ResultFiles files = new ResultFiles(keptFiles, key.ofResult());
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
                if (key.isOfOtherScope && round.isGuessed() && use.isFirstWarning("rounds of " + call.function())) {
                    LOG.warn(
                            "HYP-CKPT-013 calls of {} get the results that equal calls of an earlier scope have in {}."
                                    + " If each round should run anew, pass its number as an argument, or start with -D{}=anew",
                            call.function().name(),
                            folder,
                            RememberOptions.ROUNDS);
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
        if (!key.inFirstFormat.equals(key.call)) {
            all.removeIf(each -> each.key().isUnrecorded());
            earlier.find(key.inFirstFormat).stream()
                    .filter(each -> each.key().isUnrecorded())
                    .forEach(all::add);
        }
        return choice.among(all, function, key.fingerprint, key.tools);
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
    ///
    /// @param programs the hashes of those that have made it
    public <R> void add(Key key, Call<R> call, @Nullable R result, Map<String, Long> programs) {
        try {
            ResultKey stored = withTools(key, call.function(), programs);
            WireWriter out =
                    new WireWriter(codecs.apply(call).forStore((_, _) -> {}), ByteBuffer.allocate(FIRST_BYTES));
            ScopedValue.where(SharedValues.STORING, true).run(() -> {
                var _ = withFiles(call, new ResultFiles(keptFiles, stored), () -> {
                    call.function().writeResult(result, out);
                    return out;
                });
            });
            byte[] bytes = new byte[out.buffer().position()];
            out.buffer().get(0, bytes);
            if (key.tools.startsPrograms() && key.tools.areHere()) {
                writer.addUnlessExiting(stored, bytes);
            } else {
                writer.add(stored, bytes);
            }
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
            round.close();
            if (found() > 0) {
                LOG.info("{} results were remembered in {}, and needed no call", found(), folder);
            }
        }
    }
}
