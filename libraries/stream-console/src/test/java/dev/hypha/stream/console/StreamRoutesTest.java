package dev.hypha.stream.console;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.jobs.internal.JobException;
import dev.hypha.stream.StreamException;
import org.junit.jupiter.api.Test;

class StreamRoutesTest {
    private static boolean isUnanswered(JobException.Kind kind, String words) {
        return StreamRoutes.isUnanswered(
                new StreamException(StreamException.Kind.REQUEST, words, new JobException(kind, words)));
    }

    @Test
    void theKindOfAFailureDecidesTheStatusAndNotItsWords() {
        assertTrue(isUnanswered(JobException.Kind.MASTER, "nobody leads"));
        assertFalse(isUnanswered(JobException.Kind.JOB, "no master of ceremonies is no job"));
    }
}
