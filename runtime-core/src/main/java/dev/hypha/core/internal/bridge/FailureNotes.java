package dev.hypha.core.internal.bridge;

import dev.hypha.Failure;
import dev.hypha.ThrowableData;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Notes of a node for the caller of a failed call. They travel as suppressed exceptions, which older nodes only show.
final class FailureNotes {
    private FailureNotes() {}

    static Failure.Threw add(Failure.Threw failure, String type, String message) {
        ThrowableData thrown = failure.thrown();
        ThrowableData note = new ThrowableData(type, message, List.of(), Optional.empty(), List.of());
        return new Failure.Threw(
                new ThrowableData(
                        thrown.type(),
                        thrown.message(),
                        thrown.frames(),
                        thrown.cause(),
                        Stream.concat(Stream.of(note), thrown.suppressed().stream())
                                .toList()),
                failure.node());
    }

    static boolean has(Failure failure, Predicate<ThrowableData> note) {
        return failure instanceof Failure.Threw threw
                && threw.thrown().suppressed().stream().anyMatch(note);
    }
}
