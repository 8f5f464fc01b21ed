package dev.hypha.stream.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.jobs.internal.JobException;
import dev.hypha.stream.StreamException;
import dev.hypha.stream.StreamSpec;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StreamRoutesTest {
    private static boolean isUnanswered(JobException.Kind kind, String words) {
        return StreamRoutes.isUnanswered(
                new StreamException(StreamException.Kind.REQUEST, words, new JobException(kind, words)));
    }

    @Test
    void aResumptionCanResetEventTime() {
        StreamSpec spec = StreamSpec.parse("{name: views, program: count}");
        var change =
                new StreamRoutes.StreamChange(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(true));

        assertFalse(change.isEmpty());
        assertEquals(spec.resetEventTime().json(), change.apply(spec).json());
    }

    @Test
    void theKindOfAFailureDecidesTheStatusAndNotItsWords() {
        assertTrue(isUnanswered(JobException.Kind.MASTER, "nobody leads"));
        assertFalse(isUnanswered(JobException.Kind.JOB, "no master of ceremonies is no job"));
    }
}
