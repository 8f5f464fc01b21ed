package dev.hypha.cli.internal.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.jobs.internal.JobException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class KindQuestionsTest {
    private static final List<JobCommands> KINDS = JobCommand.KINDS;
    private static final Failure DENIED = new Failure.Denied(new NodeId("a"), "no rule");

    private static RuntimeException failure(String words, Optional<Failure> call) {
        return new RuntimeException(words, new JobException(JobException.Kind.MASTER, words, call));
    }

    /// Asks all kinds, of which the first fails.
    private static List<String> answers(RuntimeException failure) throws InterruptedException {
        return List.copyOf(KindQuestions.askAll(KINDS, kind -> {
                    if (kind.equals(KINDS.getFirst())) {
                        throw failure;
                    }
                    return kind.kind();
                })
                .values());
    }

    @Test
    void allKindsAreAskedAtOnceAndAnswerInTheirOrder() throws InterruptedException {
        CountDownLatch asked = new CountDownLatch(KINDS.size());
        Map<JobCommands, String> answers = KindQuestions.askAll(KINDS, kind -> {
            asked.countDown();
            asked.await();
            return kind.kind();
        });
        assertEquals(List.of("graph", "stream"), List.copyOf(answers.values()));
    }

    @Test
    void aDeniedKindIsLeftOutWhateverTheMessageSays() throws InterruptedException {
        assertEquals(List.of("stream"), answers(failure("other words", Optional.of(DENIED))));
    }

    @Test
    void aFailureThatOnlyQuotesADenialIsNotHidden() {
        RuntimeException quoting = failure("the store /data/HYP-AUTH-001 is full", Optional.empty());
        assertSame(quoting, assertThrows(RuntimeException.class, () -> answers(quoting)));
    }

    @Test
    void ifAllKindsAreDeniedTheFirstSaysSo() {
        RuntimeException thrown = assertThrows(
                RuntimeException.class,
                () -> KindQuestions.askAll(KINDS, kind -> {
                    throw failure(kind.kind(), Optional.of(DENIED));
                }));
        assertEquals("graph", thrown.getMessage());
    }
}
