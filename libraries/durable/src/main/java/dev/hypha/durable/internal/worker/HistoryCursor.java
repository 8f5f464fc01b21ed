package dev.hypha.durable.internal.worker;

import dev.hypha.durable.internal.data.Answer;
import dev.hypha.durable.internal.data.Names;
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

/// Where a run is in the history of its workflow. Operations match by name; the order tells whether the run is still
/// *in the past*, which means that earlier runs have gone further. Used by the function's thread.
final class HistoryCursor {
    private static final Set<String> WARNED_KINDS = Set.of("step", "sleep", "request");

    /// After so many added waits in a row, the code has probably lost the rest of its history.
    private static final int ADDED_WAITS_MAX = 3;

    private final Parent parent;
    private final Run run;

    /// The stored entries that this run has not reached, in their order.
    private final SequencedMap<History.Operation, History.Entry> ahead = new LinkedHashMap<>();

    /// Those that have no place in the order.
    private final Set<History.Operation> aside = new HashSet<>();

    /// Those that an earlier release has stored without a time.
    private final List<History.Operation> untimed = new ArrayList<>();

    /// The marker that directly follows an entry, or the beginning.
    private final Map<Optional<History.Entry>, History.Operation> nextMarkers = new HashMap<>();

    private Optional<History.Entry> reached = Optional.empty();
    private Optional<History.Operation> reachedBeforeLoading = Optional.empty();
    private final Map<String, Boolean> markers = new HashMap<>();
    private Optional<Integer> checkpointAtLastOperation = Optional.empty();
    private int addedWaits;
    private boolean isLoaded;
    private boolean isAtEnd;
    private boolean hasAdded;
    private boolean hasOwnEntries;

    /// What the history knows of an operation.
    enum Known {
        STORED,
        NEW,
        /// The operation's own rows must tell.
        PERHAPS
    }

    HistoryCursor(Parent parent, Run run) {
        this.parent = parent;
        this.run = run;
    }

    /// A run from a checkpoint skips a history that may be long, so only a marker makes it read that.
    private boolean skipsHistory() {
        return run.checkpoint().isPresent();
    }

    private void load(Optional<Transaction> joined) throws InterruptedException {
        if (isLoaded) {
            return;
        }
        long seq = run.runId().seq();
        List<History.Entry> entries = joined.isPresent()
                ? joined.get().store().history().of(seq)
                : parent.insisting(store -> Optional.of(store.history().of(seq)));
        hasOwnEntries = entries.stream().anyMatch(each -> !each.isDerived() && !each.isAside());
        Optional<History.Entry> previous = Optional.empty();
        for (History.Entry each : entries) {
            if (each.isAside() || (each.time().isEmpty() && skipsHistory())) {
                aside.add(each.operation());
                continue;
            } else if (each.operation().isMarker()) {
                nextMarkers.put(previous, each.operation());
            } else if (each.time().isEmpty()) {
                untimed.add(each.operation());
            }
            ahead.put(each.operation(), each);
            previous = Optional.of(each);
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
        noteCheckpoint(joined);
        if (!isLoaded && skipsHistory()) {
            reachedBeforeLoading = Optional.of(operation);
            return Known.PERHAPS;
        }
        load(joined);
        return moveTo(operation);
    }

    private void noteCheckpoint(Optional<Transaction> joined) throws InterruptedException {
        Optional<Integer> hash = run.checkpointHash();
        if (!hash.equals(checkpointAtLastOperation)) {
            checkpointAtLastOperation = hash;
            setAside(List.of(History.Operation.checkpoint(hash.orElseThrow())), joined);
        }
    }

    private void setAside(List<History.Operation> operations, Optional<Transaction> joined)
            throws InterruptedException {
        if (joined.isPresent()) {
            joined.get().store().history().setAside(run.runId(), operations);
        } else {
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
        Known known = pass(operation, Optional.empty());
        if (known == Known.NEW) {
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
        if (isInPast()) {
            Optional<History.Operation> marker =
                    Optional.ofNullable(nextMarkers.get(reached)).filter(ahead::containsKey);
            if (marker.isPresent()) {
                throw parent.block("it has taken the new branch of " + marker.get() + ", where this code has "
                        + operation + ". Deploy code that has the marker");
            }
            History.Operation newest = ahead.sequencedKeySet().getLast();
            if (WARNED_KINDS.contains(operation.kind())) {
                run.warnings().addedInPast(run.claim(), operation, newest);
            }
            if (addedWaits < (isBeforeLastWait() ? 1 : ADDED_WAITS_MAX)) {
                return false;
            }
        }
        if (!untimed.isEmpty()) { // so that a later run can tell them from newer ones
            parent.journal().store();
            setAside(untimed, Optional.empty());
            untimed.clear();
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
        if (!markers.containsKey(name)) {
            markers.put(name, decide(History.Operation.marker(name), subject));
        }
        return markers.getOrDefault(name, false);
    }

    private boolean decide(History.Operation marker, String question) throws InterruptedException {
        load(Optional.empty());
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
        parent.change(store -> store.history().add(run.runId(), marker, false));
        return true;
    }
}
