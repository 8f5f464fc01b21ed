package dev.hypha.stream.internal.driver;

import dev.hypha.stream.internal.worker.ExecutionFailure;
import dev.hypha.stream.internal.worker.Report;
import dev.hypha.stream.internal.worker.WorkerLoop;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// Collects the replies of the workers of one execution. Any thread adds them.
public final class Replies {
    private static final long POLL_MILLIS = 200;

    private final int workers;
    private final BlockingQueue<WorkerLoop.Reply> arrived = new LinkedBlockingQueue<>();
    private final Map<Integer, Report> reports = new TreeMap<>();

    public Replies(int workers) {
        this.workers = workers;
    }

    public void add(WorkerLoop.Reply reply) {
        arrived.add(reply);
    }

    /// See [WorkerGroup#reports].
    public Optional<List<Report>> await() throws InterruptedException {
        while (reports.size() < workers) {
            switch (arrived.poll(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                case null -> {
                    return Optional.empty();
                }
                case WorkerLoop.Finished(int worker, Report report) -> reports.put(worker, report);
                case WorkerLoop.Failed(ExecutionFailure.Cause why, String message) ->
                    throw ExecutionFailure.reported(why, message);
            }
        }
        List<Report> all = List.copyOf(reports.values());
        reports.clear();
        return Optional.of(all);
    }
}
