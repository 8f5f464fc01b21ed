package dev.hypha.jobs.internal;

import dev.hypha.NodeId;
import dev.hypha.TaskContext;
import dev.hypha.security.internal.rights.Owner;
import dev.hypha.spi.internal.BackgroundLoop;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A driver's connection to the master. It reports the job's progress, which is also the driver's heartbeat, and
/// receives orders and slots. It reports before the driver has begun, too, so that a slow store does not make the
/// driver look lost. While no master answers, the job continues. Thread safe.
public final class DriverLink implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DriverLink.class);
    private static final Duration BEAT = Duration.ofMillis(500);
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final Duration FAREWELL = Duration.ofMinutes(5);

    private final DriverId id;
    private final JobPlan plan;
    private final JobKind kind;
    private final Function<List<NodeId>, JobNews> news;
    private final MasterClient client;
    private final InstantSource clock = InstantSource.system();
    private final Thread driver = Thread.currentThread();
    private final BackgroundLoop teller;
    private final List<String> lines = new ArrayList<>();
    private long firstLine;
    private @Nullable Consumer<DriverOrder> orders;
    private DriverOrder order = DriverOrder.GO;
    private @Nullable Owner owner;

    /// The last execution that slots were requested for, and the last one that got any.
    private int asked = -1;

    private int execution = -1;
    private List<NodeId> workers = List.of();
    private boolean changed = true;

    /// Creates the connection of the driver that the current thread runs.
    ///
    /// @param id the id of the driver
    /// @param plan the job
    /// @param task the driver's call
    /// @param kind the kind of job
    /// @param news makes a report from the nodes of the workers; called by any thread, and must return soon
    public DriverLink(DriverId id, JobPlan plan, TaskContext task, JobKind kind, Function<List<NodeId>, JobNews> news) {
        this.id = id;
        this.plan = plan;
        this.kind = kind;
        this.news = news;
        this.client = new MasterClient(task.runtime(), kind);
        this.teller = new BackgroundLoop("job-reports-" + id.job(), this::tell);
    }

    /// Starts to report.
    public void start() {
        teller.start();
    }

    /// Called when the driver begins.
    ///
    /// @param taken receives the master's orders, including one that has arrived already
    public synchronized void begin(Consumer<DriverOrder> taken) {
        orders = taken;
        if (order != DriverOrder.GO) {
            pass(order);
        }
    }

    /// Reports soon, because the job's progress has changed.
    public synchronized void changed() {
        changed = true;
        notifyAll();
    }

    private void add(String line) {
        lines.add(JobJournal.line(clock.instant(), line));
    }

    /// Adds a line to the job's log.
    public synchronized void note(String line) {
        add(line);
        changed();
    }

    private Duration tell() throws InterruptedException {
        MasterRequest.Report report = await();
        try {
            if (client.ask(report, Duration.ZERO) instanceof MasterAnswer.Noted noted) {
                forget(report);
                learn(Owner.ofUris(noted.owner()));
                take(noted.order());
            }
        } catch (JobException e) {
            LOG.debug("no master accepts the report of the driver of {}: {}", id.job(), e.getMessage());
        }
        return PAUSE;
    }

    /// The master of an earlier release names no owner, and must not make the driver forget it.
    private synchronized void learn(Owner named) {
        if (owner == null || !named.chain().isEmpty()) {
            owner = named;
            notifyAll();
        }
    }

    /// Waits until a master has named the job's owner, checks that owner's rights, and returns it. Called by the
    /// driver's thread.
    ///
    /// @throws JobException if the policy refuses the job
    public Owner awaitAdmission() throws InterruptedException {
        Owner known = awaitOwner();
        JobRequest.current(kind).admitRun(id, plan, known);
        return known;
    }

    private synchronized Owner awaitOwner() throws InterruptedException {
        while (owner == null) {
            wait();
        }
        return owner;
    }

    /// The master's last order.
    public synchronized DriverOrder order() {
        return order;
    }

    private synchronized MasterRequest.Report await() throws InterruptedException {
        long beat = System.nanoTime() + BEAT.toNanos();
        for (long left = BEAT.toMillis();
                !changed && left > 0;
                left = Duration.ofNanos(beat - System.nanoTime()).toMillis()) {
            wait(left);
        }
        changed = false;
        return report();
    }

    private synchronized MasterRequest.Report report() {
        List<NodeId> nodes = asked == execution ? workers : List.of();
        return new MasterRequest.Report(
                id,
                plan,
                asked,
                news.apply(nodes),
                List.copyOf(lines),
                firstLine,
                order,
                owner == null ? List.of() : owner.uris());
    }

    private synchronized void forget(MasterRequest.Report report) {
        lines.subList(0, report.lines().size()).clear();
        firstLine += report.lines().size();
    }

    /// Carries out an order of the master, once.
    public synchronized void take(DriverOrder wanted) {
        if (wanted == order || order == DriverOrder.STOP) {
            return;
        }
        order = wanted;
        pass(wanted);
    }

    private synchronized void pass(DriverOrder wanted) {
        if (wanted == DriverOrder.STOP) {
            driver.interrupt();
        } else if (orders != null) {
            orders.accept(wanted);
        }
    }

    /// Requests slots for an execution. If no master answers, the job keeps its previous slots on the nodes that
    /// are left: they already belong to it, and the next master is informed.
    ///
    /// @return no nodes if there are no slots yet
    public MasterAnswer.Slots allocate(MasterRequest.Allocate request) throws InterruptedException {
        synchronized (this) {
            asked = request.execution();
        }
        MasterAnswer answer;
        try {
            answer = client.ask(request, Duration.ZERO);
        } catch (JobException e) {
            LOG.info("the job {} gets no slots from a master: {}", id.job(), e.getMessage());
            return kept(request);
        }
        if (answer instanceof MasterAnswer.Slots slots) {
            synchronized (this) {
                if (!slots.nodes().isEmpty()) {
                    execution = request.execution();
                    workers = slots.nodes();
                    add("execution " + execution + " has workers on " + workers);
                }
            }
            return slots;
        }
        take(DriverOrder.STOP);
        throw new InterruptedException("another driver has the job " + id.job());
    }

    private synchronized MasterAnswer.Slots kept(MasterRequest.Allocate request) {
        List<NodeId> left =
                workers.stream().filter(request.candidates()::contains).toList();
        if (!left.isEmpty()) {
            execution = request.execution();
            workers = left;
            add("execution " + execution + " keeps workers on " + workers + ", as no master answers");
        }
        return new MasterAnswer.Slots(left, Math.max(1, left.size()));
    }

    /// The nodes that can run workers; empty if no master answers.
    public List<NodeSlots> nodes() throws InterruptedException {
        try {
            return client.ask(new MasterRequest.Workers(), Duration.ZERO)
                            instanceof MasterAnswer.Workers(List<NodeSlots> nodes)
                    ? nodes
                    : List.of();
        } catch (JobException e) {
            return List.of();
        }
    }

    /// The id of the driver.
    public DriverId id() {
        return id;
    }

    /// Reports the job's outcome, until a master has recorded it. If the master does not know the job, it first
    /// receives a report of it.
    public void ended(JobEnding end) throws InterruptedException {
        close();
        try {
            MasterRequest.Report last = report();
            if (!last.lines().isEmpty()) { // the log of a job that has ended takes no more lines
                client.ask(last, FAREWELL);
            }
            while (client.ask(new MasterRequest.Ended(id, end), FAREWELL) instanceof MasterAnswer.Noted unheardOf
                    && unheardOf.order() == DriverOrder.GO) {
                client.ask(report(), FAREWELL);
            }
        } catch (JobException e) {
            LOG.warn("no master has noted that the job {} ended: {}", id.job(), e.getMessage());
        }
    }

    @Override
    public void close() {
        teller.close();
    }
}
