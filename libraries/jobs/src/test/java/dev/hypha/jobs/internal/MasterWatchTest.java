package dev.hypha.jobs.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MasterWatchTest {
    private static final Duration MOMENT = Duration.ofMillis(1);

    private long now = Long.MAX_VALUE - 5; // System.nanoTime may overflow too
    private final MasterWatch<String> watch = new MasterWatch<>(() -> now);
    private final FakeMaster master = new FakeMaster();
    private boolean answered;

    private final class FakeMaster implements MasterWatch.Source {
        boolean exists = true;
        boolean answers = true;
        List<String> jobs = List.of("ranks");
        int searches;
        int questions;

        @Override
        public boolean hasMaster() {
            searches++;
            return exists;
        }

        @Override
        public void refresh(long askedNanos) {
            questions++;
            if (!exists || !answers) {
                throw new JobException(JobException.Kind.MASTER, "silence");
            }
            jobs.forEach(job -> watch.record(job, askedNanos, _ -> job));
        }
    }

    private void pollAfter(Duration time) throws InterruptedException {
        now += time.toNanos();
        answered = watch.poll(master, answered);
    }

    @Test
    void aClusterWithoutAMasterIsNotAskedAndNeverStale() throws InterruptedException {
        master.exists = false;
        pollAfter(Duration.ofHours(1));

        assertEquals(0, master.questions);
        assertEquals(Optional.empty(), watch.staleness());
    }

    @Test
    void aMasterThatAnswersIsSearchedOnce() throws InterruptedException {
        pollAfter(MOMENT);
        pollAfter(MOMENT);

        assertEquals(List.of(1, 2), List.of(master.searches, master.questions));
    }

    @Test
    void theJobsOfASilentMasterStayListedAsStaleUntilItAnswers() throws InterruptedException {
        pollAfter(MOMENT);
        master.answers = false;
        pollAfter(MasterWatch.STALE.minus(MOMENT));
        assertEquals(Optional.empty(), watch.staleness());
        pollAfter(MOMENT);
        assertEquals(
                Optional.of(new MasterWatch.Staleness(MasterWatch.STALE, "HYP-GRAPH-007 silence")), watch.staleness());

        pollAfter(Duration.ofHours(1));
        assertEquals(List.of("ranks"), watch.jobs());

        master.answers = true;
        pollAfter(MOMENT);
        assertEquals(Optional.empty(), watch.staleness());
    }

    @Test
    void aNewMasterHasTimeToLearnOfItsJobs() throws InterruptedException {
        pollAfter(MOMENT);
        master.jobs = List.of();
        pollAfter(MasterWatch.FORGETTING);
        assertEquals(List.of("ranks"), watch.jobs());

        pollAfter(MOMENT);
        assertEquals(List.of(), watch.jobs());
    }

    @Test
    void theJobsOfALostMasterAreStaleAndThenForgotten() throws InterruptedException {
        pollAfter(MOMENT);
        master.exists = false;
        pollAfter(MOMENT);
        pollAfter(MasterWatch.STALE);
        assertTrue(watch.staleness().isPresent());

        pollAfter(MasterWatch.FORGETTING);
        assertEquals(List.of(), watch.jobs());
        assertEquals(Optional.empty(), watch.staleness());
    }

    @Test
    void theAnswerToAnEarlierQuestionReplacesNothing() {
        watch.record("ranks", now + 10, _ -> "paused");

        assertEquals("paused", watch.record("ranks", now, _ -> "running"));
        assertEquals(
                "paused, then done", watch.record("ranks", now + 20, before -> before.orElseThrow() + ", then done"));
    }
}
