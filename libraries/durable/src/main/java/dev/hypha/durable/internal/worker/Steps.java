package dev.hypha.durable.internal.worker;

import dev.hypha.CallFailedException;
import dev.hypha.Outcome;
import dev.hypha.ThrowableData;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Json;
import dev.hypha.durable.internal.data.Millis;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.NewCall;
import dev.hypha.durable.internal.data.StoredOptions;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.Submissions;
import dev.hypha.durable.internal.store.Waits;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// The steps, sleeps and signals of one run. They outlast an outage of the store, which is no fault of the call.
public final class Steps {
    private static final Duration OUTAGE_PAUSE = Duration.ofMillis(250);

    private final Run run;
    private final Runs runs;
    private final Set<String> used = ConcurrentHashMap.newKeySet();

    /// The steps that the function has seen fail, by the messages of their exceptions.
    private final Map<String, Long> failed = new ConcurrentHashMap<>();

    Steps(Run run, Runs runs) {
        this.run = run;
        this.runs = runs;
    }

    /// The lanes that this call and its ancestors hold.
    public List<String> lanes() {
        List<String> lanes = new ArrayList<>(
                StoredOptions.read(run.claim().call().options()).ancestorLanes().orElse(List.of()));
        run.claim().lane().ifPresent(lanes::add);
        return lanes;
    }

    /// The id of a step.
    public String idOf(String name) {
        return Names.stepId(run.runId().seq(), name);
    }

    /// Stores a step, or finds the one of an earlier run.
    public Submissions.Stored submit(String name, NewCall step) throws InterruptedException {
        if (step.lane().filter(lanes()::contains).isPresent()) {
            String lane = step.lane().get();
            throw new DurableException(
                    DurableException.Kind.INVALID,
                    "HYP-DUR-014",
                    "the step '" + name + "' needs the key '" + Names.keyOf(lane) + "' of the limit '"
                            + Names.limitOf(lane) + "', which '" + run.claim().id()
                            + "' or a call above it holds while it waits; give the step another limit, or none");
        }
        use("step", name);
        return insisting(store -> store.submissions().step(run.runId(), step));
    }

    public void sleep(String name, Duration duration) throws InterruptedException {
        use("sleep", name);
        Waits.Key key = new Waits.Key(run.runId(), false, name);
        Waits.Wait wait = insisting(store -> store.waits().check(key, Millis.of(duration)));
        if (wait.over()) {
            return;
        }
        var _ = run.waiting("sleeps in '" + name + "' until " + Instant.ofEpochMilli(wait.expires()), () -> {
            while (true) {
                long seen = run.notices();
                if (runs.storeTime() >= wait.expires()) {
                    return true;
                }
                awaitNotice(seen, wait.expires());
            }
        });
    }

    public <T> Optional<T> await(String name, Class<T> type, Duration timeout) throws InterruptedException {
        use("signal", name);
        Waits.Key key = new Waits.Key(run.runId(), true, name);
        while (true) {
            long seen = run.notices();
            Waits.Wait wait = insisting(store -> store.waits().check(key, Millis.of(timeout)));
            if (wait.value().isPresent()) {
                return Optional.of(read(key, wait.value().get(), type));
            }
            if (wait.over()) {
                return Optional.empty();
            }
            String reason = "awaits the signal '" + name + "' until " + Instant.ofEpochMilli(wait.expires());
            var _ = run.waiting(reason, () -> {
                awaitNotice(seen, wait.expires());
                return true;
            });
        }
    }

    private <T> T read(Waits.Key key, String json, Class<T> type) throws InterruptedException {
        try {
            return Json.read(json, type);
        } catch (IllegalArgumentException e) {
            var _ = insisting(store -> {
                store.waits().markUnreadable(key);
                return Optional.of(true);
            });
            throw Errors.badValue("the signal '" + key.name() + "' is no " + type.getName() + ": " + e.getMessage()
                    + ". When the call has failed, send the signal again with the right value, and retry the call");
        }
    }

    private void awaitNotice(long seen, long expires) throws InterruptedException {
        Runs.Timer timer = runs.setTimer(expires, run);
        try {
            run.awaitNoticeAfter(seen);
        } finally {
            runs.cancel(timer);
        }
    }

    private void use(String kind, String name) {
        if (!run.isRepeatable()) {
            throw new DurableException(
                    DurableException.Kind.INVALID,
                    "HYP-DUR-012",
                    run.claim().call().kind().function() + " has the " + kind + " '" + name
                            + "', but could not continue after a restart; declare it with idempotent = true");
        }
        if (!used.add(kind + " " + Names.text("the name of a " + kind, name))) {
            throw new DurableException(
                    DurableException.Kind.INVALID,
                    "HYP-DUR-013",
                    "'" + run.claim().id() + "' uses the name '" + name + "' for a second " + kind
                            + "; give each its own name, such as with the number of the loop's turn");
        }
    }

    /// Repeats a request until the store answers.
    ///
    /// @param request returns empty if the store refuses this run
    private <T> T insisting(Function<DurableStore, Optional<T>> request) throws InterruptedException {
        while (true) {
            run.throwIfStopped();
            try {
                Optional<T> answer = request.apply(runs.context().open());
                if (answer.isPresent()) {
                    return answer.get();
                }
                run.handBack();
            } catch (DurableException e) {
                if (e.kind() != DurableException.Kind.UNAVAILABLE && e.kind() != DurableException.Kind.UNUSABLE) {
                    throw e;
                }
                Thread.sleep(OUTAGE_PAUSE);
            }
        }
    }

    /// Notes that the function has got the failure of a step.
    public void sawFail(long step, Outcome.Failed<?> outcome) {
        failed.put(new CallFailedException(outcome.call(), outcome.failure()).getMessage(), step);
    }

    /// The step whose exception is among the causes of what the function threw.
    OptionalLong causeOf(ThrowableData thrown) {
        for (Optional<ThrowableData> each = Optional.of(thrown);
                each.isPresent();
                each = each.get().cause()) {
            String message = each.get().message();
            for (var step : failed.entrySet()) {
                if (isSame(step.getKey(), message)) {
                    return OptionalLong.of(step.getValue());
                }
            }
        }
        return OptionalLong.empty();
    }

    /// A long message is cut when it is copied. The id of the step is near its beginning.
    private static boolean isSame(String original, String copy) {
        return original.regionMatches(0, copy, 0, Math.min(original.length(), 2_000));
    }
}
