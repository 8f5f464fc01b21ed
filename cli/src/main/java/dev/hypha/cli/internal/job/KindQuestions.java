package dev.hypha.cli.internal.job;

import dev.hypha.Failure;
import dev.hypha.jobs.internal.JobException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/// One question, asked of all kinds of job at the same time. Closing abandons the answers that are outstanding.
final class KindQuestions<T> implements AutoCloseable {
    /// The code of a call whose function no node has.
    private static final String NO_FUNCTION = "HYP-CALL-008";

    private final Map<JobCommands, Asked<T>> asked = new LinkedHashMap<>();

    @FunctionalInterface
    interface Question<T> {
        T ask(JobCommands kind) throws InterruptedException;
    }

    private record Asked<T>(FutureTask<T> task, Thread thread) {}

    KindQuestions(List<JobCommands> kinds, Question<T> question) {
        for (JobCommands kind : kinds) {
            FutureTask<T> task = new FutureTask<>(() -> question.ask(kind));
            asked.put(kind, new Asked<>(task, Thread.startVirtualThread(task)));
        }
    }

    /// Asks all kinds at the same time, and returns the answers as [#askInTurn] does.
    static <T> Map<JobCommands, T> askAll(List<JobCommands> kinds, Question<T> question) throws InterruptedException {
        try (KindQuestions<T> questions = new KindQuestions<>(kinds, question)) {
            return askInTurn(kinds, questions::answer);
        }
    }

    /// Asks one kind after the other, and stops at the first failure. Kinds that are [unavailable][#isUnavailable] are
    /// left out; if all are, the failure of the first is thrown.
    static <T> Map<JobCommands, T> askInTurn(List<JobCommands> kinds, Question<T> question)
            throws InterruptedException {
        Map<JobCommands, T> answers = new LinkedHashMap<>();
        List<RuntimeException> unavailable = new ArrayList<>();
        for (JobCommands kind : kinds) {
            try {
                answers.put(kind, question.ask(kind));
            } catch (RuntimeException e) {
                if (!isUnavailable(e)) {
                    throw e;
                }
                unavailable.add(e);
            }
        }
        if (answers.isEmpty()) {
            throw unavailable.getFirst();
        }
        return answers;
    }

    /// Whether a kind has failed because the policy denies its functions to the caller, or no node has them.
    static boolean isUnavailable(RuntimeException failure) {
        return failure.getCause() instanceof JobException cause
                && cause.failure()
                        .filter(call ->
                                call instanceof Failure.Denied || call.code().equals(NO_FUNCTION))
                        .isPresent();
    }

    /// Waits for the answer of one kind, or throws its failure.
    T answer(JobCommands kind) throws InterruptedException {
        try {
            return Objects.requireNonNull(asked.get(kind)).task().get();
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case RuntimeException failure -> throw failure;
                case Error error -> throw error;
                case null, default -> throw new IllegalStateException(e);
            }
        }
    }

    /// The answer of one kind. Empty if it fails or takes longer.
    Optional<T> answerWithin(JobCommands kind, Duration timeout) throws InterruptedException {
        Asked<T> one = Objects.requireNonNull(asked.get(kind));
        return one.thread().join(timeout) && one.task().state() == Future.State.SUCCESS
                ? Optional.of(one.task().resultNow())
                : Optional.empty();
    }

    @Override
    public void close() {
        asked.values().forEach(each -> each.task().cancel(true));
    }
}
