package dev.hypha.stream.internal.state;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.StreamPreview;
import dev.hypha.stream.StreamPreview.State;
import dev.hypha.stream.StreamPreview.Verdict;
import dev.hypha.stream.internal.data.Shape;
import dev.hypha.stream.internal.operator.Timing;
import dev.hypha.stream.internal.plan.Job;
import dev.hypha.stream.internal.plan.Plan;
import dev.hypha.stream.internal.plan.PlanCheck;
import dev.hypha.stream.internal.plan.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Chooses the checkpoint from which a job continues, and compares its state with the program.
public final class Resumption {
    /// Where a job continues.
    ///
    /// @param base the checkpoint or savepoint
    /// @param committed the number before that of the next checkpoint
    /// @param kept the labels of the steps whose state is restored
    /// @param unverified the histories in which sinks must have published nothing later, with their numbers of
    ///     workers
    public record Point(
            Checkpoint base,
            Checkpoint.History history,
            long committed,
            Set<String> kept,
            Map<String, Integer> unverified) {}

    private final Job job;
    private final Map<Long, String> damaged = new HashMap<>();

    public Resumption(Job job) {
        this.job = job;
    }

    /// Records that a worker could not read a checkpoint.
    public void damaged(Checkpoint checkpoint, String reason) {
        if (!checkpoint.scope().equals(archive().scope())) {
            throw new StreamException(
                    StreamException.Kind.CHECKPOINT,
                    "the savepoint '" + job.resume().savepoint() + "' is damaged: " + reason);
        }
        damaged.put(checkpoint.number(), reason);
    }

    /// Refuses to continue from a point, because a sink has later results, unless there is a later checkpoint by
    /// now.
    public void overtaken(Point point, String reason) {
        if (archive().numbers().stream().allMatch(number -> number <= point.committed)) {
            throw needsConsent(reason, point.base);
        }
    }

    private Archive archive() {
        return Archive.ofJob(job.store().orElseThrow(), job.name());
    }

    /// Chooses the point.
    ///
    /// @param random names a new history
    /// @throws StreamException if the job must not continue
    public Point choose(long random) {
        Point point = find(random);
        preview(point.base).refuseMisfits();
        return point;
    }

    /// Describes what [#choose] would do. It only reads manifests.
    public StreamPreview preview() {
        return preview(find(0).base);
    }

    private Point find(long random) {
        List<Long> numbers = job.store().isEmpty() ? List.of() : archive().numbers();
        long newest = numbers.isEmpty() ? 0 : numbers.getFirst();
        Checkpoint own = numbers.stream()
                .flatMap(number -> load(number).stream())
                .findFirst()
                .orElse(Checkpoint.NONE);
        if (own.number() != newest && !archive().numbers().equals(numbers)) {
            return find(random); // a running driver has replaced them meanwhile
        }
        // A savepoint applies once for each submission, so that a recovery continues from the job's own checkpoints.
        String origin = job.resume().savepoint() + "@" + job.resume().submission();
        boolean fromSavepoint =
                !job.resume().savepoint().isEmpty() && !own.history().origin().equals(origin);
        Checkpoint base = fromSavepoint ? savepoint() : own;
        boolean consents = base.number() > 0 && job.resume().duplicatesFrom() == base.number();
        if (own.number() != newest) {
            String reason = "checkpoint " + newest + " of the job '" + job.name() + "' is damaged ("
                    + damaged.get(newest) + ")";
            if (base.number() == 0) {
                throw new StreamException(
                        StreamException.Kind.CHECKPOINT,
                        reason
                                + ", and no other one can be read; restore the store from a backup, start from a savepoint, or start again under another name");
            } else if (job.isExactlyOnce() && !consents) {
                throw needsConsent(reason + ", and its results may be published", base);
            }
        }
        // A job that goes back gets a new history, because the markers of its old lanes could make sinks ignore its
        // results.
        boolean continues = base.number() > 0 && !fromSavepoint && !consents && own.number() == newest;
        // The condition ends with the next checkpoint, so later recoveries keep their event time.
        boolean resets = job.resume().resetsEventTime()
                && base.moment().eventTime() > base.moment().now() + Timing.AHEAD_MAX;
        return new Point(
                resets ? base.withoutEventTime() : base,
                continues
                        ? base.history()
                        : new Checkpoint.History(
                                job.name() + "." + HexFormat.of().toHexDigits(random),
                                fromSavepoint ? origin : own.history().origin()),
                Math.max(newest, base.number()),
                states(base).stream()
                        .filter(state -> state.verdict() == Verdict.FITS)
                        .map(State::name)
                        .collect(Collectors.toSet()),
                Stream.of(base, own)
                        .filter(each -> job.isExactlyOnce() && each.number() > 0 && !consents)
                        .collect(Collectors.toMap(
                                each -> each.history().id(),
                                each -> each.shares().size(),
                                Math::max,
                                TreeMap::new)));
    }

    private Optional<Checkpoint> load(long number) {
        try {
            return damaged.containsKey(number)
                    ? Optional.empty()
                    : Optional.of(archive().load(number));
        } catch (CheckpointException e) {
            if (e.kind() != CheckpointException.Kind.CORRUPT) {
                throw e;
            }
            damaged.put(number, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private Checkpoint savepoint() {
        String name = job.resume().savepoint();
        CheckpointStore store = job.store()
                .orElseThrow(() -> Plan.mistake("the job starts from the savepoint '" + name
                        + "', so it needs the checkpoint store that has it"));
        Archive archive = Archive.ofSavepoint(store, name);
        return archive.load(archive.numbers().stream()
                .findFirst()
                .orElseThrow(() -> new StreamException(
                        StreamException.Kind.CHECKPOINT,
                        "the job's store has no savepoint '" + name + "'; it has " + Archive.savepoints(store))));
    }

    private static StreamException needsConsent(String reason, Checkpoint base) {
        return new StreamException(
                StreamException.Kind.CHECKPOINT,
                reason + "; continuing from checkpoint " + base.number()
                        + " would publish results twice. To accept that, submit the job with --accept-duplicates "
                        + base.number()
                        + ", or call acceptDuplicatesFrom(" + base.number() + ")");
    }

    private StreamPreview preview(Checkpoint base) {
        List<StreamPreview.PlannedStep> steps = job.plan().steps().stream()
                .map(step -> new StreamPreview.PlannedStep(step.index(), step.kind(), step.name(), step.inputs()))
                .toList();
        List<String> notes = new ArrayList<>(PlanCheck.notes(job.plan()));
        if (job.store().isEmpty()) {
            notes.add("the job makes no checkpoints, so it starts again after each lost worker");
        } else if (base.moment().eventTime() == Long.MAX_VALUE) {
            notes.add(
                    "the job had reached the end of its input, so its windows take no further events; use --reset-event-time to go on, or another name to start again");
        }
        return new StreamPreview(job.name(), job.delivery(), steps, base.number(), states(base), notes);
    }

    private List<State> states(Checkpoint base) {
        Map<String, Shape> wanted = job.plan().shapes();
        List<State> states = new ArrayList<>();
        new TreeMap<>(base.shapes()).forEach((label, stored) -> {
            Shape shape = wanted.get(label);
            Optional<String> conflict =
                    shape == null ? Optional.of("the program no longer has it") : shape.conflictWith(stored);
            boolean mayDrop = job.resume().dropped().stream().anyMatch(name -> label.endsWith(" '" + name + "'"));
            states.add(new State(
                    label,
                    conflict.isEmpty() ? Verdict.FITS : mayDrop ? Verdict.DROPPED : Verdict.REFUSED,
                    conflict.orElse("")));
        });
        job.plan().steps().stream()
                .filter(step -> (step.work() instanceof Step.Read || step.work() instanceof Step.Keep)
                        && !base.shapes().containsKey(step.label()))
                .forEach(step -> states.add(new State(step.label(), Verdict.NEW, "")));
        return states;
    }
}
