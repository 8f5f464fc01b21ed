package dev.hypha.durable.internal.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.Call;
import dev.hypha.Outcome;
import dev.hypha.ThrowableData;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.NewCall;
import dev.hypha.durable.internal.data.StoredOptions;
import dev.hypha.durable.internal.store.CallRow;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.Submissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// The steps and compensations of one run. Thread safe.
public final class Steps {
    private final Parent parent;
    private final Run run;
    private final Map<String, Long> numbers = new ConcurrentHashMap<>();
    private final AtomicLong newest = new AtomicLong();

    private final SeenFailures failed = new SeenFailures();

    Steps(Parent parent, Run run) {
        this.parent = parent;
        this.run = run;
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
    public Submissions.Stored submit(String name, Call<?> call, NewCall step) throws InterruptedException {
        run.warnings().checkNeeds(run.call(), call);
        if (step.lane().filter(lanes()::contains).isPresent()) {
            String lane = step.lane().get();
            throw new DurableException(
                    DurableException.Kind.INVALID,
                    "HYP-DUR-014",
                    "the step '" + name + "' needs the key '" + Names.keyOf(lane) + "' of the limit '"
                            + Names.limitOf(lane) + "', which '" + run.claim().id()
                            + "' or a call above it holds while it waits; give the step another limit, or none");
        }
        parent.begin("step", name);
        parent.journal().storeBeforeChange();
        Submissions.Stored stored =
                parent.insisting(store -> store.submissions().step(run.runId(), step));
        if (stored.earlier().isEmpty()) {
            run.replay().end();
        } else {
            run.replay().progress();
        }
        parent.mayHold(step.call().arguments().size());
        numbers.put(name, stored.seq());
        newest.accumulateAndGet(stored.seq(), Math::max);
        return stored;
    }

    /// The number of a step of this run.
    public long numberOf(String name) {
        return Optional.ofNullable(numbers.get(name))
                .orElseThrow(() -> Errors.badValue("'" + run.claim().id() + "' waits for the step '" + name
                        + "', but has none of that name; call Durable.step first"));
    }

    public void compensate(String name, NewCall call) throws InterruptedException {
        parent.begin("compensation", name);
        change(store -> store.compensations().add(run.runId(), name, call));
    }

    public void refuseCancel() throws InterruptedException {
        parent.requireRepeatable("refuseCancel");
        parent.begin("refuseCancel");
        change(store -> store.compensations().refuseCancel(run.runId()));
    }

    private void change(Predicate<DurableStore> accepted) throws InterruptedException {
        parent.journal().storeBeforeChange();
        var _ = parent.insisting(store -> Optional.of(store).filter(accepted));
        parent.done();
    }

    /// A key that no other call has, also in a store that was restored, and gives out the same numbers again.
    public String idempotencyKey() throws InterruptedException {
        List<CallRow> rows = parent.insisting(store ->
                Optional.of(store.queries().ancestry(run.runId().seq())).filter(all -> !all.isEmpty()));
        // The call that a compensation undoes may be deleted before it.
        int root = IntStream.range(0, rows.size())
                .filter(at -> rows.get(at).parent().isEmpty())
                .max()
                .orElse(0);
        StringBuilder text = new StringBuilder(
                rows.get(root).submitted() + "\n" + rows.get(root).id());
        rows.stream().skip(root + 1L).forEach(each -> text.append('\n').append(Names.stepName(each.id())));
        return UUID.nameUUIDFromBytes(text.toString().getBytes(UTF_8)).toString();
    }

    /// Notes that the function has got the failure of a step.
    public void sawFail(long step, Outcome.Failed<?> outcome) {
        failed.add(step, outcome);
        parent.journal().sawFail(step, newest.get());
    }

    /// The step whose exception is among the causes of what the function threw.
    OptionalLong causeOf(ThrowableData thrown) {
        return failed.causeOf(thrown);
    }
}
