package dev.hypha.cli;

import dev.hypha.graph.GraphException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/// The answers of the master of graph jobs and the master of streams to one question. A kind is left out if the policy
/// does not allow it to the caller, or if the nodes lack its functions.
record JobKinds<G, S>(List<G> graphs, List<S> streams) {
    /// A question to one master.
    @FunctionalInterface
    interface Question<T> {
        List<T> ask() throws InterruptedException;
    }

    /// Asks both masters at the same time.
    ///
    /// @throws GraphException if neither kind is available
    static <G, S> JobKinds<G, S> ask(Question<G> ofGraphs, Question<S> ofStreams) throws InterruptedException {
        try (Pending<S> streams = new Pending<>(ofStreams)) {
            try {
                return new JobKinds<>(ofGraphs.ask(), streams.answer().orElse(List.of()));
            } catch (GraphException e) {
                if (!isUnavailable(e)) {
                    throw e;
                }
                return new JobKinds<>(List.of(), streams.answer().orElseThrow(() -> e));
            }
        }
    }

    /// Whether a failure says that the policy denies a function, or that no node has it.
    static boolean isUnavailable(RuntimeException failure) {
        return Stream.of("HYP-AUTH-001", "HYP-CALL-008").anyMatch(String.valueOf(failure.getMessage())::contains);
    }

    /// A question that another thread asks. Closing abandons it.
    static final class Pending<T> implements AutoCloseable {
        private final FutureTask<List<T>> task;
        private final Thread thread;

        Pending(Question<T> question) {
            task = new FutureTask<>(question::ask);
            thread = Thread.startVirtualThread(task);
        }

        /// Waits for the answer, which is empty if the kind is unavailable.
        Optional<List<T>> answer() throws InterruptedException {
            try {
                return Optional.of(task.get());
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof RuntimeException failure)) {
                    throw new IllegalStateException(e);
                }
                if (isUnavailable(failure)) {
                    return Optional.empty();
                }
                throw failure;
            }
        }

        /// The answer if there is one in time, and otherwise an empty list.
        List<T> answerWithin(Duration patience) throws InterruptedException {
            return thread.join(patience) && task.state() == Future.State.SUCCESS ? task.resultNow() : List.of();
        }

        @Override
        public void close() {
            task.cancel(true);
        }
    }
}
