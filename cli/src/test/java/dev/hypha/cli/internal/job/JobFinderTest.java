package dev.hypha.cli.internal.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.DistributedRuntime;
import dev.hypha.cli.internal.job.JobCommands.Summary;
import dev.hypha.graph.JobStatus;
import dev.hypha.jobs.internal.JobException;
import dev.hypha.spi.Catalogue;
import dev.hypha.stream.StreamException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The rules for equal names, with three kinds of job.
@Timeout(60)
class JobFinderTest {
    private final List<String> searched = new ArrayList<>();

    private static Summary job(String id, JobStatus.State state, long submitted) {
        return new Summary(id, "twin", state, Instant.ofEpochSecond(submitted), "", "", Map.of());
    }

    private JobCommands kind(String name, Summary... jobs) {
        return new FakeKind(name, _ -> List.of(jobs), searched);
    }

    private JobCommands broken() {
        return new FakeKind(
                "broken",
                _ -> {
                    throw new JobException(JobException.Kind.MASTER, "no master answers");
                },
                searched);
    }

    /// The kind that is asked for the job.
    private String meant(String job, JobCommands... kinds) throws InterruptedException {
        JobFinder.find(List.of(kinds), null, job);
        return searched.getLast();
    }

    @Test
    void theJobThatHasNotEndedIsMeantOrElseTheLatest() throws InterruptedException {
        JobCommands early = kind("early", job("e", JobStatus.State.DONE, 2));
        JobCommands late = kind("late", job("l", JobStatus.State.FAILED, 3));

        assertEquals("paused", meant("twin", early, late, kind("paused", job("p", JobStatus.State.PAUSED, 1))));
        assertEquals("late", meant("twin", early, late));
        assertEquals("late", meant("twin", late, early));
    }

    @Test
    void runningJobsOfTwoKindsNeedAnId() throws InterruptedException {
        JobCommands[] kinds = {
            kind("first", job("f", JobStatus.State.RUNNING, 1)),
            kind("empty"),
            kind("third", job("t", JobStatus.State.RUNNING, 2))
        };
        String refusal =
                assertThrows(StreamException.class, () -> meant("twin", kinds)).getMessage();

        assertTrue(refusal.contains("the first f, the third t; name one by its id"), refusal);
        assertEquals("third", meant("t", kinds));
    }

    @Test
    void aBrokenMasterMattersOnlyIfNoOtherHasTheJob() throws InterruptedException {
        JobCommands sound = kind("sound", job("s", JobStatus.State.RUNNING, 1));

        assertEquals("sound", meant("twin", broken(), sound));
        assertEquals("sound", meant("twin", sound, broken()));
        assertThrows(JobException.class, () -> meant("other", sound, broken()));
    }

    @Test
    void anIdDoesNotWaitForLaterKinds() throws InterruptedException {
        JobCommands silent = new FakeKind(
                "silent",
                _ -> {
                    new CountDownLatch(1).await();
                    return List.of();
                },
                searched);

        assertEquals("sound", meant("s", kind("sound", job("s", JobStatus.State.RUNNING, 1)), silent));
    }

    private record FakeKind(String kind, KindQuestions.Question<List<Summary>> jobs, List<String> searched)
            implements JobCommands {
        @Override
        public String noun() {
            return kind;
        }

        @Override
        public List<Summary> list(DistributedRuntime runtime) throws InterruptedException {
            return jobs.ask(this);
        }

        @Override
        public boolean hasMaster(DistributedRuntime runtime) {
            return true;
        }

        @Override
        public Job find(DistributedRuntime runtime, String job) {
            searched.add(kind);
            return null;
        }

        @Override
        public Catalogue functions() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<String> refusal(Exception failure) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<Submission> read(Path file, Optional<String> text, SubmitOptions options, JobOutput output) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<Worker> workers(DistributedRuntime runtime) {
            throw new UnsupportedOperationException();
        }

        @Override
        public String workersField() {
            throw new UnsupportedOperationException();
        }

        @Override
        public String slotsTitle() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void startMaster(DistributedRuntime runtime, String store, Map<String, String> options) {
            throw new UnsupportedOperationException();
        }
    }
}
