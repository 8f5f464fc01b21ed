package dev.hypha.durable.internal.worker;

import dev.hypha.CallFailedException;
import dev.hypha.Outcome;
import dev.hypha.ThrowableData;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// The calls that a function has seen fail, so that one can be recognized in what the function throws. Thread safe.
final class SeenFailures {
    /// What an exception from `joinRethrowing` suppresses. It has the message of the `CallFailedException`.
    private static final String RETHROWN = "dev.hypha.OwnExceptions$FailedCall";

    private final Map<String, Long> byMessage = new ConcurrentHashMap<>();

    void add(long call, Outcome.Failed<?> outcome) {
        byMessage.put(new CallFailedException(outcome.call(), outcome.failure()).getMessage(), call);
    }

    /// The number of the call whose exception is among the causes of what the function threw.
    OptionalLong causeOf(ThrowableData thrown) {
        return Stream.iterate(Optional.of(thrown), Optional::isPresent, each -> each.flatMap(ThrowableData::cause))
                .flatMap(Optional::stream)
                .flatMap(each -> Stream.concat(
                        Stream.of(each),
                        each.suppressed().stream().filter(it -> it.type().equals(RETHROWN))))
                .flatMap(each -> byMessage.entrySet().stream().filter(seen -> isSame(seen.getKey(), each.message())))
                .mapToLong(Map.Entry::getValue)
                .findFirst();
    }

    /// A long message is cut when it is copied. The id of the call is near its beginning.
    private static boolean isSame(String original, String copy) {
        return original.regionMatches(0, copy, 0, Math.min(original.length(), 2_000));
    }
}
