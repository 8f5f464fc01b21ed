package dev.hypha.durable.internal.worker;

import dev.hypha.durable.internal.data.Answer;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.store.FailedAttempts;
import dev.hypha.durable.internal.store.History;
import dev.hypha.durable.internal.store.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Where a run is in the history of its workflow. Operations match by name; the order tells whether the run is still
/// *in the past*, which means that earlier runs have gone further. Used by the function's thread.
final class HistoryCursor {
    private static final Set<String> WARNED_KINDS = Set.of("step", "sleep", "request");

    /// After so many added waits in a row, the code has probably lost the rest of its history.
    private static final int ADDED_WAITS_MAX = 3;

    private final Parent parent;
    private final Run run;
    private final ReplayCheck check;

    /// The stored entries that this run has not reached, in their order.
    private final SequencedMap<History.Operation, History.Entry> ahead = new LinkedHashMap<>();

    /// Those that have no place in the order.
    private final Set<History.Operation> aside = new HashSet<>();

    /// Those that an earlier release has stored without a time.
    private final List<History.Operation> untimed = new ArrayList<>();

    private final Map<History.Operation, History.Entry> checkpoints = new HashMap<>();

    /// All markers that have a place in the order, also those at the end.
    private final Map<History.Operation, History.Entry> storedMarkers = new HashMap<>();

    private List<History.Operation> perhapsLeft = List.of();
    private Optional<History.Entry> reached = Optional.empty();
    private Optional<History.Operation> reachedBeforeLoading = Optional.empty();
    private final Map<String, Boolean> markers = new HashMap<>();
    private Optional<Integer> checkpointAtLastOperation = Optional.empty();
    private int addedWaits;
    private boolean isPrepared;
    private boolean isLoaded;
    private boolean isAtEnd;
    private boolean hasAdded;
    private boolean hasOperations;
    private boolean hasOwnEntries;
    private boolean hasNotedMarkers;

    /// A call without steps and waits asks everything anew in each attempt, so its history may have lost its requests.
    private boolean asksAnew;

    /// What the history knows of an operation.
    enum Known {
        STORED,
        NEW,
        /// The operation's own rows must tell.
        PERHAPS
    }

    HistoryCursor(Parent parent, Run run, ReplayCheck check) {
        this.parent = parent;
        this.run = run;
        this.check = check;
    }

    /// A run from a checkpoint skips a history that may be long, so only a marker makes it read that.
    private boolean skipsHistory() {
        return run.checkpoint().isPresent();
    }

    /// Reads as much of the history as the run needs from its beginning.
    void prepare() throws InterruptedException {
        prepare(Optional.empty());
    }

    private void prepare(Optional<Transaction> joined) throws InterruptedException {
        if (isPrepared) {
            return;
        }
        long seq = run.runId().seq();
        Optional<History.Operation> checkpoint = run.restoredCheckpoint();
        // Code that lacks a marker never asks for it, and must not run the old branch.
        if (checkpoint.isEmpty() || read(joined, history -> history.hasMarkerAfter(seq, checkpoint.get()))) {
            load(joined);
        }
        if (skipsHistory() || hasOperations) {
            var _ = read(joined, parent.codeCheck()::read);
        }
        check.excuse(read(joined, history -> history.failedAttempts().of(run.runId(), run.attempt(), perhapsLeft)));
        perhapsLeft = List.of();
        isPrepared = true;
    }

    private <T> T read(Optional<Transaction> joined, Function<History, T> query) throws InterruptedException {
        return joined.isPresent()
                ? query.apply(joined.get().store().history())
                : parent.insisting(store -> Optional.of(query.apply(store.history())));
    }

    private void load(Optional<Transaction> joined) throws InterruptedException {
        if (isLoaded) {
            return;
        }
        List<History.Entry> entries =
                read(joined, history -> history.of(run.runId().seq()));
        Optional<History.Operation> checkpoint = run.restoredCheckpoint();
        if (checkpoint.isPresent()) {
            check.owe(read(joined, history -> history.after(run.runId().seq(), checkpoint.get())));
        } else {
            check.owe(entries);
            perhapsLeft = FailedAttempts.perhapsLeft(entries);
        }
        asksAnew = entries.stream()
                .map(History.Entry::operation)
                .noneMatch(each -> each.isWait() || each.kind().equals("step"));
        hasOperations = History.hasOperations(entries);
        hasOwnEntries = entries.stream().anyMatch(each -> !each.isDerived() && !each.isAside());
        for (History.Entry each : entries) {
            if (each.operation().isCheckpoint()) {
                checkpoints.put(each.operation(), each);
            }
            if (each.isAside() || (each.time().isEmpty() && skipsHistory())) {
                aside.add(each.operation());
                continue;
            } else if (each.operation().isMarker()) {
                storedMarkers.put(each.operation(), each);
            } else if (each.time().isEmpty()) {
                untimed.add(each.operation());
            }
            ahead.put(each.operation(), each);
        }
        // Nothing is built on a marker at the end, so code without it may go on.
        while (!ahead.isEmpty() && ahead.sequencedKeySet().getLast().isMarker()) {
            aside.add(ahead.sequencedKeySet().removeLast());
        }
        isLoaded = true;
        isAtEnd = skipsHistory();
        if (reachedBeforeLoading.isPresent()) {
            var _ = moveTo(reachedBeforeLoading.get());
        }
    }

    /// Moves to an operation if it is stored.
    ///
    /// @param joined the application's transaction, beside which its pool may have no connection left
    Known pass(History.Operation operation, Optional<Transaction> joined) throws InterruptedException {
        prepare(joined);
        noteCheckpoint(joined);
        check.made(operation);
        if (joined.isEmpty()) {
            storeRepeated(check.takeRepeated(operation));
        }
        if (!isLoaded) {
            reachedBeforeLoading = Optional.of(operation);
            return Known.PERHAPS;
        }
        return moveTo(operation);
    }

    private void storeRepeated(Set<History.Operation> operations) throws InterruptedException {
        if (!operations.isEmpty()) {
            parent.change(store -> {
                store.history().failedAttempts().repeated(run.runId(), operations);
                return true;
            });
        }
    }

    private void noteCheckpoint(Optional<Transaction> joined) throws InterruptedException {
        Optional<Integer> hash = run.checkpointHash();
        if (!hash.equals(checkpointAtLastOperation)) {
            checkpointAtLastOperation = hash;
            History.Operation checkpoint = History.Operation.checkpoint(hash.orElseThrow());
            if (joined.isPresent()) { // the application's user may have no right to the counter of positions
                joined.get().store().history().setAside(run.runId(), List.of(checkpoint));
            } else {
                parent.change(store -> store.history().add(run.runId(), checkpoint, true));
            }
        }
    }

    private void setAside(List<History.Operation> operations) throws InterruptedException {
        if (!operations.isEmpty()) {
            parent.change(store -> {
                store.history().setAside(run.runId(), operations);
                return true;
            });
        }
    }

    /// Whether this run has done nothing since a checkpoint from which an earlier one went on. Earlier releases do not
    /// note that, and may have.
    private boolean isAtPassedCheckpoint() {
        return skipsHistory()
                && !run.checkpointHash().equals(checkpointAtLastOperation)
                && (aside.contains(History.Operation.checkpoint(
                                run.checkpointHash().orElseThrow()))
                        || (checkpointAtLastOperation.isEmpty()
                                && !ahead.isEmpty()
                                && ahead.sequencedValues().getLast().isDerived()));
    }

    private Known moveTo(History.Operation operation) {
        Optional<History.Entry> stored = Optional.ofNullable(ahead.remove(operation));
        if (stored.isEmpty()) {
            addedWaits += operation.isWait() ? 1 : 0;
            return aside.remove(operation) ? Known.PERHAPS : Known.NEW;
        }
        reached = stored;
        addedWaits = 0;
        isAtEnd = false;
        return Known.STORED;
    }

    /// Moves to an operation that the caller is about to store or to read.
    Known reach(History.Operation operation) throws InterruptedException {
        return reach(operation, Optional.empty());
    }

    /// @param topic that of the messages for which the operation waits
    Known reach(History.Operation operation, Optional<String> topic) throws InterruptedException {
        topic.ifPresent(check::reads);
        Known known = pass(operation, Optional.empty());
        if (known == Known.NEW) {
            if (topic.isPresent()) {
                parent.blockIf(store -> check.beforeNewMessage(store, topic.get()));
            }
            if (!appends(operation)) {
                parent.change(store -> store.history().add(run.runId(), operation, true));
            }
            parent.published().store();
        }
        return known;
    }

    /// Checks an operation that no earlier run has made.
    ///
    /// @return false if changed code has put it before stored ones
    boolean appends(History.Operation operation) throws InterruptedException {
        hasAdded = true;
        if (asksAnew && operation.isRequest() && isInPast()) {
            return false;
        }
        Optional<String> why = check.beforeNew(operation);
        if (why.isPresent()) {
            throw parent.block(why.get());
        }
        parent.codeCheck().beforeAdding(parent, check.hasRepeatedAll());
        if (isInPast()) {
            History.Operation newest = ahead.sequencedKeySet().getLast();
            if (WARNED_KINDS.contains(operation.kind())) {
                run.warnings().addedInPast(run.claim(), operation, newest);
            }
            if (addedWaits < (isBeforeLastWait() ? 1 : ADDED_WAITS_MAX)) {
                if (check.isOnDetour()) {
                    parent.change(store -> {
                        store.history().failedAttempts().addToDetour(run.runId(), operation);
                        return true;
                    });
                }
                return false;
            }
        }
        if (!untimed.isEmpty()) { // so that a later run can tell them from newer ones
            parent.journal().store();
            setAside(untimed);
            untimed.clear();
        }
        if (!hasNotedMarkers) {
            for (History.Operation note : check.markers().dueNotes()) {
                parent.change(store -> store.history().renew(run.runId(), note));
            }
            hasNotedMarkers = true;
        }
        if (!operation.isCompensation() && aside.remove(History.Operation.CARRIED)) {
            parent.change(store -> {
                store.compensations().dropCarried(run.runId());
                return true;
            });
        }
        isAtEnd = true;
        hasOwnEntries = true;
        return true;
    }

    /// Whether only the wait is ahead in which the workflow was. Another wait here has replaced it.
    private boolean isBeforeLastWait() {
        return ahead.sequencedKeySet().getLast().isWait()
                && ahead.sequencedValues().reversed().stream()
                        .skip(1)
                        .limit(1)
                        .allMatch(each -> reached.filter(each::precedes).isPresent());
    }

    boolean isInPast() {
        return !isAtEnd
                && !ahead.isEmpty()
                && reached.filter(ahead.sequencedValues().getLast()::precedes).isEmpty();
    }

    /// Whether the run has only repeated earlier ones so far, and these have gone further.
    boolean isRepeating() throws InterruptedException {
        if (!skipsHistory()) {
            load(Optional.empty());
        }
        return !hasAdded && (isInPast() || run.replay().isBeforeItsWait());
    }

    /// Whether the workflow takes the new branch. A yes is an entry, and a no is an answer of the journal.
    boolean patched(String name) throws InterruptedException {
        String subject = "the marker '" + Names.text("the name of a marker", name) + "'"; // part of the format
        parent.requireRepeatable(subject);
        parent.begin(subject);
        prepare();
        load(Optional.empty());
        History.Operation marker = History.Operation.marker(name);
        if (!markers.containsKey(name) && !isBeforePlaceOf(marker)) {
            boolean isPatched = decide(marker, subject);
            markers.put(name, isPatched);
            if (aside.contains(History.Operation.unasked(name))) {
                check.markers().doubt(marker);
            } else if (isPatched) {
                check.made(marker);
            }
        }
        boolean answer = markers.getOrDefault(name, false);
        if (!answer) {
            showInTimeline(History.Operation.unpatched(name));
        }
        return answer;
    }

    /// A refusal does not count, so that a cancelled run still comes to the wait in which it was.
    private void showInTimeline(History.Operation note) throws InterruptedException {
        if (aside.add(note)) {
            var _ = parent.insisting(store -> Optional.of(store.history().add(run.runId(), note, true)));
        }
    }

    /// Whether the run that stored a marker began at a checkpoint which this one has yet to pass. That run has not
    /// asked here, and the history has the old branch. With no checkpoint between, the marker has only moved.
    private boolean isBeforePlaceOf(History.Operation marker) {
        Optional<History.Entry> stored = Optional.ofNullable(storedMarkers.get(marker));
        Optional<History.Entry> restored =
                run.restoredCheckpoint().map(checkpoints::get).filter(HistoryCursor::hasPosition);
        if (stored.isEmpty() || checkpoints.isEmpty() || (skipsHistory() && restored.isEmpty())) {
            return false;
        }
        // A step that the code has dropped stays ahead, so only the last checkpoint shows that the run is beyond it.
        // One behind the marker shows nothing: a retry of code with other checkpoints stores them all there.
        Optional<History.Entry> passed = run.checkpointHash()
                .map(History.Operation::checkpoint)
                .map(checkpoints::get)
                .filter(each -> hasPosition(each) && each.precedes(stored.get()));
        Predicate<History.Entry> isBetween = entry -> entry.precedes(stored.get())
                && Stream.of(restored, reached, passed)
                        .flatMap(Optional::stream)
                        .allMatch(each -> each.precedes(entry));
        return ahead.values().stream()
                        .takeWhile(each -> each.precedes(stored.get()))
                        .anyMatch(each -> !each.operation().isMarker() && isBetween.test(each))
                && checkpoints.values().stream().anyMatch(each -> !hasPosition(each) || isBetween.test(each));
    }

    private static boolean hasPosition(History.Entry entry) {
        return entry.position().isPresent();
    }

    private boolean decide(History.Operation marker, String question) throws InterruptedException {
        Journal journal = parent.journal();
        // A run from a checkpoint may ask long after the place of the entry.
        if ((skipsHistory() && ahead.remove(marker) != null) || moveTo(marker) != Known.NEW) {
            return true;
        } else if (journal.recall(question).isPresent()) {
            return false;
        }
        // The requests of earlier releases have answers, but no entries.
        if (isInPast()
                || run.replay().isBeforeItsWait()
                || isAtPassedCheckpoint()
                || (!hasOwnEntries && !skipsHistory() && journal.hasAnswersAhead())) {
            journal.keep(question, Answer.of(false), true);
            return false;
        }
        journal.store();
        noteCheckpoint(Optional.empty());
        parent.change(store -> store.history().add(run.runId(), marker, false));
        return true;
    }
}
