package dev.hypha.jobs.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class JobExceptionTest {
    @Test
    void aRefusalOfAnotherNodeKeepsItsKindAndMessage() {
        for (JobException.Kind kind : JobException.Kind.values()) {
            JobException sent = new JobException(kind, "there is no job 'HYP-GRAPH-007 '");
            JobException received = JobException.received(sent.getMessage());

            assertEquals(kind, received.kind());
            assertEquals(sent.getMessage(), received.getMessage());
            assertEquals("there is no job 'HYP-GRAPH-007 '", received.reason());
        }
    }
}
