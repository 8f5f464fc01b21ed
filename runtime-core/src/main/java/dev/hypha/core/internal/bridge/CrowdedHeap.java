package dev.hypha.core.internal.bridge;

import dev.hypha.Failure;
import dev.hypha.ThrowableData;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Marks the failure of a call that has found the heap full beside other calls. Its node runs fewer of them now, so an
/// idempotent call runs again without using an attempt. The mark is a suppressed exception, which older nodes only
/// show.
public final class CrowdedHeap {

    private static final String TYPE = "HYP-RUN-015";

    private CrowdedHeap() {}

    public static Failure.Threw mark(Failure.Threw failure) {
        ThrowableData thrown = failure.thrown();
        ThrowableData note = new ThrowableData(
                TYPE,
                "other calls shared the heap, and the node now runs fewer at once",
                List.of(),
                Optional.empty(),
                List.of());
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

    public static boolean isMarked(Failure failure) {
        return failure instanceof Failure.Threw threw
                && threw.thrown().suppressed().stream()
                        .anyMatch(each -> each.type().equals(TYPE));
    }
}
