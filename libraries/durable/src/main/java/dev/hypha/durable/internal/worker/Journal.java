package dev.hypha.durable.internal.worker;

import dev.hypha.durable.DurableException;
import dev.hypha.durable.internal.data.Answer;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Json;
import dev.hypha.durable.internal.store.Answers;
import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.durable.internal.store.History;
import dev.hypha.durable.internal.store.Submissions;
import dev.hypha.durable.internal.store.Transaction;
import dev.hypha.spi.StableHash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Gives a function the answers that its earlier runs got. Thread safe.
///
/// A question is named by its subject, and by how often the run has asked that since its last checkpoint. A change
/// commits together with its answer. Any other answer is stored for good before the next step, sleep, signal or change,
/// which may build on it. Before a wait for a call it is stored only for the attempt. So a function that looks, throws
/// and is retried looks anew.
public final class Journal {
    private static final int PENDING_MAX = 1_000;

    private final Parent parent;
    private final Run run;
    private final Map<String, Integer> asked = new HashMap<>();
    private final List<Answers.Entry> pending = new ArrayList<>();
    private final Map<Long, Answers.Entry> failures = new HashMap<>();

    /// Those of the pending answers that another run of this attempt might not get again.
    private final List<Answers.Entry> changeable = new ArrayList<>();

    /// Those that were written in a transaction of the application, which may roll back.
    private final List<Answers.Entry> unconfirmed = new ArrayList<>();

    private final FailedCalls failedCalls = new FailedCalls();
    private @Nullable Map<String, Answers.Entry> earlier;

    Journal(Parent parent, Run run) {
        this.parent = parent;
        this.run = run;
    }

    /// Names the next question about a subject.
    public String question(String subject) {
        return question(subject, run.checkpointHash());
    }

    private synchronized String question(String subject, Optional<Integer> checkpoint) {
        String name = Long.toHexString(StableHash.of(subject))
                + checkpoint.map(hash -> "@" + Integer.toHexString(hash)).orElse("");
        return name + "#" + asked.merge(name, 1, Integer::sum);
    }

    /// The answer of an earlier run.
    public synchronized Optional<Answer> recall(String question) throws InterruptedException {
        if (earlier == null) {
            earlier = parent.insisting(
                    store -> Optional.of(store.answers().of(run.runId().seq())));
        }
        Optional<Answers.Entry> stored = Optional.ofNullable(earlier.remove(question));
        try {
            Optional<Answer> answer = stored.map(it -> Json.read(it.value(), Answer.class));
            if (stored.filter(Answers.Entry::isProvisional).isPresent()) {
                keep(question, answer.orElseThrow(), false);
            }
            return answer;
        } catch (IllegalArgumentException e) {
            throw parent.block("the stored answer " + question + " is damaged. Restore it, or cancel the call");
        }
    }

    /// Whether earlier runs have got answers that this one has not recalled.
    synchronized boolean hasAnswersAhead() {
        return earlier != null && !earlier.isEmpty();
    }

    /// Remembers an answer until it is stored.
    ///
    /// @param mayChange false if asking again gives the same answer
    public synchronized void keep(String question, Answer answer, boolean mayChange) {
        pending.add(Answers.Entry.answer(run.runId(), question, answer));
        if (mayChange) {
            changeable.add(pending.getLast().provisional());
        }
    }

    public FailedCalls failedCalls() {
        return failedCalls;
    }

    /// Lets another run of this attempt take the same way to a wait for a call.
    public synchronized void storeForAttempt() throws InterruptedException {
        if (!changeable.isEmpty()) {
            var _ = parent.insisting(store ->
                    Optional.of(store).filter(_ -> store.answers().add(run.runId(), changeable)));
            changeable.clear();
        }
    }

    synchronized void sawFail(long step, long newestStep) {
        failures.putIfAbsent(step, Answers.Entry.failure(run.runId(), step, newestStep));
    }

    synchronized boolean isStored() {
        return pending.isEmpty() && unconfirmed.isEmpty();
    }

    synchronized void store() throws InterruptedException {
        confirm();
        if (!pending.isEmpty()) {
            var _ = parent.insisting(store ->
                    Optional.of(store).filter(_ -> store.answers().add(run.runId(), pending)));
            pending.clear();
            changeable.clear();
        }
    }

    private void confirm() throws InterruptedException {
        if (unconfirmed.isEmpty()) {
            return;
        }
        parent.change(store -> {
            try {
                return store.answers().has(unconfirmed.getLast())
                        || store.answers().add(run.runId(), unconfirmed);
            } catch (DurableException e) {
                if (!Errors.isLocked(e)) {
                    throw e;
                }
                // The function's own transaction is still open. Provisional answers have other rows than it has locked.
                return store.answers()
                        .add(
                                run.runId(),
                                unconfirmed.stream()
                                        .filter(Answers.Entry::isAnswer)
                                        .map(Answers.Entry::provisional)
                                        .toList());
            }
        });
        unconfirmed.clear();
    }

    /// Also stores which failures the function has seen, so that a retry does not erase them.
    synchronized void storeBeforeChange() throws InterruptedException {
        failedCalls.acted();
        pending.addAll(failures.values());
        failures.clear();
        store();
    }

    /// Answers a request as in earlier runs, or carries it out.
    ///
    /// @param subject says what is asked, in words
    /// @param joined the application's transaction
    public <T> T ask(
            String subject,
            Class<T> type,
            boolean changes,
            Optional<Transaction> joined,
            Function<Transaction, T> request) {
        return ask(subject, run::checkpointHash, type, changes, joined, request);
    }

    /// Answers as in earlier runs. Until the function reads its checkpoint, that is as in the run from the top.
    long draw(String subject, Function<Transaction, Long> first) {
        return ask(subject, run::knownCheckpointHash, Long.class, false, Optional.empty(), first);
    }

    private synchronized <T> T ask(
            String subject,
            Supplier<Optional<Integer>> checkpoint,
            Class<T> type,
            boolean changes,
            Optional<Transaction> joined,
            Function<Transaction, T> request) {
        if (run.isStopped()) {
            return askUnstored(changes, joined, request);
        }
        try {
            parent.begin(subject);
            if (changes) {
                failedCalls.acted();
            }
            String question = question(subject, checkpoint.get());
            if (earlier == null && joined.isPresent()) {
                earlier = joined.get().store().answers().of(run.runId().seq());
            }
            Optional<Answer> known = recall(question);
            if (changes) {
                var _ = parent.history().pass(History.Operation.request(question), joined);
            }
            Answer answer = known.isPresent() ? known.get() : carryOut(question, changes, joined, request);
            if (joined.isEmpty()) {
                if (pending.size() >= PENDING_MAX) {
                    store();
                }
                parent.done();
            }
            return answer.orThrow(type);
        } catch (InterruptedException e) {
            try {
                return askUnstored(changes, joined, request);
            } finally {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// A cancelled function may still clean up. One that continues elsewhere must change nothing.
    private <T> T askUnstored(boolean changes, Optional<Transaction> joined, Function<Transaction, T> request) {
        if (changes && run.isHandedBack()) {
            parent.swallowedStops().count();
            throw new Suspension(run.claim().id());
        }
        return request.apply(
                joined.orElseGet(() -> Transaction.none(run.context().open())));
    }

    private Answer carryOut(
            String question, boolean changes, Optional<Transaction> joined, Function<Transaction, ?> request)
            throws InterruptedException {
        if (changes) {
            parent.beforeNewChange();
            if (joined.isEmpty()) {
                confirm();
            } else if (!unconfirmed.isEmpty() && !joined.get().store().answers().has(unconfirmed.getLast())) {
                pending.addAll(0, unconfirmed);
                unconfirmed.clear();
            }
        }
        Consumer<History> entry = changes ? entryOf(question, joined.isPresent()) : _ -> {};
        Function<Transaction, Answer> work =
                in -> changes ? change(question, in, request, entry) : Answer.of(request.apply(in));
        Answer answer = joined.isPresent()
                ? orRefusal(() -> work.apply(joined.get()))
                : parent.insisting(store -> Optional.of(
                        orRefusal(() -> changes ? atomically(store, work) : work.apply(Transaction.none(store)))));
        if (changes && answer.refusal().isEmpty()) {
            if (joined.isPresent()) {
                unconfirmed.addAll(failures.values());
                unconfirmed.addAll(pending);
            } else {
                changeable.clear();
            }
            pending.clear();
            failures.clear();
        } else {
            keep(question, answer, true);
        }
        return answer;
    }

    /// Writes the entry of a new change. One that was rolled back is new in each run, and so no sign of changed code.
    private Consumer<History> entryOf(String question, boolean isJoined) throws InterruptedException {
        History.Operation request = History.Operation.request(question);
        if (isJoined) {
            return parent.history().isInPast() ? _ -> {} : history -> history.addByTime(run.runId(), request);
        }
        boolean isAside = !parent.history().appends(request);
        return history -> history.add(run.runId(), request, isAside);
    }

    private static Answer orRefusal(Supplier<Answer> work) {
        try {
            return work.get();
        } catch (DurableException e) {
            if (Errors.isOfStore(e)
                    && !Set.of(Errors.UNREADABLE, Errors.DAMAGED).contains(e.code())) {
                throw e;
            }
            return Answer.refusing(e);
        }
    }

    private static Answer atomically(DurableStore store, Function<Transaction, Answer> work) {
        List<Runnable> afterCommit = new ArrayList<>();
        Answer answer = store.atomically(view -> work.apply(new Transaction(view, afterCommit::add)));
        afterCommit.forEach(Runnable::run);
        return answer;
    }

    private Answer change(String question, Transaction in, Function<Transaction, ?> request, Consumer<History> entry) {
        Object value = request.apply(in);
        entry.accept(in.store().history());
        Answer answer = Answer.of(value);
        List<Answers.Entry> entries = new ArrayList<>(pending);
        entries.addAll(failures.values());
        entries.add(Answers.Entry.answer(run.runId(), question, answer));
        if (value instanceof Submissions.Stored call) {
            entries.add(Answers.Entry.submitter(run.runId(), call.seq()));
        }
        if (!in.store().answers().add(run.runId(), entries)) {
            run.handBack();
            throw new Suspension(run.claim().id());
        }
        return answer;
    }
}
