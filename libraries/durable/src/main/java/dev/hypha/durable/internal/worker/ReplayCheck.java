package dev.hypha.durable.internal.worker;

import dev.hypha.Failure;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.FailedAttempts;
import dev.hypha.durable.internal.store.History;
import dev.hypha.durable.internal.store.Report;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks a run against its history. Used by the function's thread, and by the worker's when the function has returned.
///
/// Each entry is *owed* until the run repeats it. A run from a checkpoint owes only those that follow the checkpoint.
/// Code may drop an operation, so an owed entry blocks the run only where going on would lose or double work:
///
/// | the run is about to | and owes | which would |
/// |---|---|---|
/// | do something new in the past | a marker that it has passed | run both branches |
/// | take a message, end, or continue as new | a message of a topic that it reads | lose that message |
/// | continue as new | a step, request or value after all that it has repeated | delete it, and do it again |
///
/// Without `durable.strict-replay`, the last row spares the step at which the workflow stands. Nothing is built on it
/// yet, and the history cannot show whether the code has dropped it or put it off until the next run.
///
/// An entry that only failed attempts have made does not block, because unchanged code may take another way after them.
/// A marker does: after a rollback and a retry, both of its branches would run. But a later attempt that begins at a
/// checkpoint may leave it out, unless replays are strict.
///
/// The positions of entries that were added among older ones say nothing about the order of the code, so only their
/// messages block. The exception is a detour around a failed branch ([FailedAttempts]).
///
/// Other steps and messages that it owes at its end get a warning, and so does all of this if the [CodeCheck] finds the
/// code unchanged. The checks return why the run must be blocked.
final class ReplayCheck {
    private final Run run;
    private final CodeCheck code;
    private final Map<History.Operation, History.Entry> owed = new LinkedHashMap<>();
    private final OwedMarkers markers = new OwedMarkers();
    private final Set<History.Operation> madeBeforeLoading = new LinkedHashSet<>();

    private final Set<History.Operation> ofFailedAttempts = new HashSet<>();
    private final Set<History.Operation> detour = new HashSet<>();
    private final Set<History.Operation> newlyRepeated = new HashSet<>();

    /// For each request, the last entry before it that has a name in the code.
    private final Map<History.Operation, History.Operation> beforeRequests = new HashMap<>();

    /// The topics that the run reads.
    private final Set<String> topics = new HashSet<>();

    private Optional<History.Entry> furthest = Optional.empty();
    private Optional<History.Entry> furthestOfDetour = Optional.empty();
    private @Nullable Map<History.Operation, History.Received> received;
    private boolean isLoaded;

    ReplayCheck(Run run, CodeCheck code) {
        this.run = run;
        this.code = code;
    }

    /// Precedes the first operation of the run.
    void excuse(FailedAttempts.Lists lists) {
        ofFailedAttempts.addAll(lists.unrepeated());
        detour.addAll(lists.detour());
    }

    /// Whether the run has begun at the top, and owes nothing that another version could have made.
    boolean hasRepeatedAll() {
        return isLoaded && run.restoredCheckpoint().isEmpty() && owed.isEmpty();
    }

    /// Whether only what failed attempts have made is left to repeat.
    boolean isOnDetour() {
        return !ofFailedAttempts.isEmpty() && skipped().findAny().isEmpty();
    }

    /// Hands over what the run has repeated of failed attempts. So that a replay writes once, there is nothing
    /// while it is among these entries.
    Set<History.Operation> takeRepeated(History.Operation current) {
        if (newlyRepeated.contains(current) && !ofFailedAttempts.isEmpty()) {
            return Set.of();
        }
        Set<History.Operation> repeated = Set.copyOf(newlyRepeated);
        newlyRepeated.clear();
        return repeated;
    }

    /// Gives the check the entries that the run is to repeat, the oldest first.
    void owe(List<History.Entry> entries) {
        entries.stream()
                .filter(each -> !each.isAside() || each.isAdded())
                .forEach(each -> owed.put(each.operation(), each));
        Optional<History.Operation> named = Optional.empty();
        for (History.Operation each : owed.keySet()) {
            if (each.isRequest()) {
                named.ifPresent(it -> beforeRequests.put(each, it));
            } else {
                named = Optional.of(each);
            }
        }
        entries.forEach(markers::read);
        isLoaded = true;
        madeBeforeLoading.forEach(this::made);
        madeBeforeLoading.clear();
    }

    /// Notes an operation of the run, stored or new.
    void made(History.Operation operation) {
        if (ofFailedAttempts.remove(operation)) {
            newlyRepeated.add(operation);
        }
        if (!isLoaded) {
            madeBeforeLoading.add(operation);
            return;
        }
        Optional<History.Entry> entry = Optional.ofNullable(owed.remove(operation));
        markers.made(operation);
        if (entry.filter(it -> it.isAside() && detour.contains(operation) && follows(it, furthestOfDetour))
                .isPresent()) {
            furthestOfDetour = entry;
        } else if (entry.filter(it -> !it.isAside() && follows(it, furthest)).isPresent()) {
            furthest = entry;
        }
    }

    private static boolean follows(History.Entry entry, Optional<History.Entry> other) {
        return other.map(it -> it.precedes(entry)).orElse(true);
    }

    private Stream<History.Entry> owedBeyond() {
        return owed.values().stream().filter(each -> !each.operation().isMarker() && follows(each, furthest));
    }

    OwedMarkers markers() {
        return markers;
    }

    Optional<String> beforeNew(History.Operation operation) {
        if (markers.isEmpty()) {
            return Optional.empty();
        }
        return owedBeyond()
                .filter(each -> !each.isAside())
                .findFirst()
                .flatMap(next -> owed.values().stream()
                        .filter(each -> markers.contains(each.operation()) && each.precedes(next))
                        .filter(each -> !mayDivergeBefore(next, each.operation()))
                        .findFirst()
                        .map(marker -> otherBranch(marker.operation(), next.operation(), operation)))
                .flatMap(code::judge);
    }

    /// Whether unchanged code can come to something new here, although it owes the marker.
    private boolean mayDivergeBefore(History.Entry next, History.Operation marker) {
        boolean mayLeaveItOut = run.attempt() > 1
                && run.restoredCheckpoint().isPresent()
                && !run.context().rules().strictReplay()
                && ofFailedAttempts.contains(marker)
                && !markers.isDoubted(marker);
        return mayLeaveItOut || (ofFailedAttempts.contains(next.operation()) && markers.wasMadeAlike(marker, next));
    }

    private Mismatch otherBranch(History.Operation marker, History.Operation stored, History.Operation given) {
        String difference = describe(stored) + ", where this code has " + given;
        boolean showsOtherCode = !ofFailedAttempts.contains(marker);
        return markers.isDoubted(marker)
                ? new Mismatch(
                        "code without " + marker + " has gone on to " + difference,
                        "Deploy that code, or give the marker a new name",
                        showsOtherCode)
                : new Mismatch(
                        "it has taken the new branch of " + marker + " and gone on to " + difference,
                        "Deploy code that has the marker",
                        showsOtherCode);
    }

    private String describe(History.Operation stored) {
        return stored + (beforeRequests.containsKey(stored) ? " after " + beforeRequests.get(stored) : "");
    }

    /// Notes a wait for the messages of a topic.
    void reads(String topic) {
        topics.add(topic);
    }

    Optional<String> beforeNewMessage(DurableStore store, String topic) {
        return owed.isEmpty()
                ? Optional.empty()
                : lostMessage(store, Set.of(topic), "goes on").flatMap(code::judge);
    }

    Optional<String> beforeContinuing(DurableStore store) {
        if (owesNothing(store)) {
            return Optional.empty();
        }
        Optional<Mismatch> why = lostMessage(store, topics, "continues as new")
                .or(() -> skipped()
                        .filter(each -> each.startsWork() || received(store).containsKey(each))
                        .findFirst()
                        .filter(each -> !standsAt(each))
                        .map(each -> new Mismatch(
                                "this code continues as new before " + describe(each)
                                        + ", which would be deleted with the history",
                                "Deploy code that gets there, and put the change under Durable.patched")));
        if (why.isEmpty()) {
            warnOfOwed(store);
        }
        return why.flatMap(code::judge);
    }

    /// What the current attempt has done after all that the run has repeated.
    private Stream<History.Operation> skipped() {
        return owedBeyond()
                .filter(each ->
                        !each.isAside() || (detour.contains(each.operation()) && follows(each, furthestOfDetour)))
                .map(History.Entry::operation)
                .filter(each -> !ofFailedAttempts.contains(each));
    }

    private boolean standsAt(History.Operation owedWork) {
        return !run.context().rules().strictReplay()
                && owedWork.kind().equals("step")
                && skipped().toList().getLast().equals(owedWork);
    }

    /// Returns what is to be recorded for a run. One that fails keeps its history, and so needs no check.
    static Runs.Ended atEnd(DurableStore store, Runs.Ended ended) {
        Run run = ended.run();
        return run.parentIfUsed()
                .filter(it -> ended.report() instanceof Report.Succeeded && it.hasNamedOperations())
                .flatMap(it -> it.replayCheck().beforeSucceeding(store))
                .map(why -> new Runs.Ended(
                        run, new Report.Blocked(run.runId(), new Failure.Incompatible(Errors.BLOCKED, why, true))))
                .orElse(ended);
    }

    private Optional<String> beforeSucceeding(DurableStore store) {
        if (owesNothing(store)) {
            return Optional.empty();
        }
        Optional<Mismatch> why = lostMessage(store, topics, "ends");
        if (why.isEmpty()) {
            warnOfOwed(store);
        }
        return why.flatMap(code::judge);
    }

    private boolean owesNothing(DurableStore store) {
        if (!isLoaded) {
            owe(run.restoredCheckpoint()
                    .map(it -> store.history().after(run.runId().seq(), it))
                    .orElse(List.of()));
        }
        owed.values().removeIf(this::isExcusedAddition);
        return owed.isEmpty();
    }

    /// An addition may belong before the checkpoint that precedes it.
    private boolean isExcusedAddition(History.Entry entry) {
        return entry.isAside()
                && (ofFailedAttempts.contains(entry.operation())
                        || (run.restoredCheckpoint().isPresent() && !detour.contains(entry.operation())));
    }

    private Optional<Mismatch> lostMessage(DurableStore store, Set<String> read, String verb) {
        return received(store).entrySet().stream()
                .filter(each -> !ofFailedAttempts.contains(each.getKey())
                        && !isExcusedAddition(Objects.requireNonNull(owed.get(each.getKey())))
                        && each.getValue().topic().filter(read::contains).isPresent())
                .findFirst()
                .map(each -> new Mismatch(
                        "this code " + verb + " without " + each.getValue(),
                        "Deploy code that receives it there, and put the change under Durable.patched"));
    }

    /// What the owed waits have got, in their order.
    private Map<History.Operation, History.Received> received(DurableStore store) {
        if (received == null) {
            Map<History.Operation, History.Received> all =
                    store.history().received(run.runId().seq());
            Map<History.Operation, History.Received> ordered = new LinkedHashMap<>();
            owed.keySet().stream().filter(all::containsKey).forEach(each -> ordered.put(each, all.get(each)));
            received = ordered;
        }
        received.keySet().retainAll(owed.keySet());
        return received;
    }

    private void warnOfOwed(DurableStore store) {
        Stream.concat(
                        received(store).values().stream()
                                .filter(each -> each.topic().isPresent())
                                .map(History.Received::toString),
                        owed.keySet().stream()
                                .filter(History.Operation::startsWork)
                                .map(this::describe))
                .findFirst()
                .ifPresent(first -> run.warnings().leftBehind(run.claim(), first));
    }
}
