package dev.hypha.ledger.internal.member;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// The way from a program to its member.
@FunctionalInterface
public interface MemberLink {
    /// Asks once.
    ///
    /// @return empty if the question has certainly not reached a member
    Optional<Answer> ask(Question question, Duration time) throws InterruptedException;

    /// The link to a member in this JVM.
    static MemberLink to(Supplier<Optional<RunningMember>> member) {
        return (question, time) -> {
            Optional<RunningMember> running = member.get();
            if (running.isEmpty()) {
                return Optional.empty();
            }
            CompletableFuture<Answer> answer = running.get().ask(question);
            try {
                return Optional.of(answer.get(time.toNanos(), TimeUnit.NANOSECONDS));
            } catch (TimeoutException | ExecutionException e) {
                return Optional.of(new Answer.Away(MemberRoutes.NO_QUORUM));
            } finally {
                answer.cancel(false);
            }
        };
    }
}
