package dev.hypha.stream.internal.driver;

import dev.hypha.stream.internal.plan.Job;
import dev.hypha.stream.internal.worker.ExecutionFailure;
import dev.hypha.stream.internal.worker.Launch;
import dev.hypha.stream.internal.worker.Report;
import dev.hypha.stream.internal.worker.Round;
import dev.hypha.stream.internal.worker.WorkerLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;

/// Workers on threads of this process.
public final class ThreadWorkerGroup implements WorkerGroup {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private final Job job;
    private final int workers;
    private final List<Thread> threads = new ArrayList<>();
    private List<Member> members = List.of();
    private Replies replies = new Replies(0);

    private record Member(
            int number,
            List<Member> all,
            BlockingQueue<Round> rounds,
            List<BlockingQueue<byte[]>> inboxes,
            Replies replies)
            implements WorkerLoop.Links {
        @Override
        public Round nextRound() throws InterruptedException {
            return rounds.take();
        }

        @Override
        public List<byte[]> exchange(List<byte[]> mail) throws InterruptedException {
            all.forEach(other -> other.inboxes.get(number).add(mail.get(other.number)));
            List<byte[]> received = new ArrayList<>();
            for (BlockingQueue<byte[]> inbox : inboxes) {
                received.add(inbox.take());
            }
            return received;
        }

        @Override
        public void reply(WorkerLoop.Reply reply) {
            replies.add(reply);
        }
    }

    public ThreadWorkerGroup(Job job, int workers) {
        this.job = job;
        this.workers = workers;
    }

    @Override
    public Optional<String> launch(Launch launch) {
        replies = new Replies(workers);
        members = new ArrayList<>();
        for (int number = 0; number < workers; number++) {
            members.add(new Member(
                    number,
                    members,
                    new LinkedBlockingQueue<>(),
                    Stream.<BlockingQueue<byte[]>>generate(LinkedBlockingQueue::new)
                            .limit(workers)
                            .toList(),
                    replies));
        }
        for (Member member : members) {
            threads.add(Thread.ofPlatform()
                    .daemon()
                    .name("stream-" + job.name() + "-" + member.number)
                    .start(() -> {
                        try {
                            WorkerLoop.run(() -> job, launch, member.number, workers, member);
                        } catch (InterruptedException e) {
                            member.reply(new WorkerLoop.Failed(
                                    ExecutionFailure.Cause.LOST, "worker " + member.number + " was interrupted"));
                        }
                    }));
        }
        return Optional.empty();
    }

    @Override
    public void begin(Round round) {
        members.forEach(member -> member.rounds.add(round));
    }

    @Override
    public Optional<List<Report>> reports() throws InterruptedException {
        return replies.await();
    }

    @Override
    public void halt() throws InterruptedException {
        threads.forEach(Thread::interrupt);
        for (Thread thread : threads) {
            // A function of the program may swallow an interruption, or never return.
            long deadline = System.nanoTime() + STOP_TIMEOUT.toNanos();
            while (!thread.join(Duration.ofSeconds(3)) && System.nanoTime() - deadline < 0) {
                thread.interrupt();
            }
        }
        threads.clear();
    }
}
