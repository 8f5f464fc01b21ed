package dev.hypha.jobs.internal;

import dev.hypha.NodeId;
import dev.hypha.jobs.internal.JobException.Kind;
import dev.hypha.security.internal.rights.Owner;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/// Decides about jobs: a state machine without clock, threads or connections. Its inputs are requests and the time;
/// its outputs are answers and effects.
///
/// A job has one driver at a time, numbered by attempts. If a driver does not report for [#DRIVER_SILENCE], or its
/// node is gone, the next attempt replaces it. A replaced driver is ordered to stop as soon as it reports again. If a
/// paused job has no driver, it gets one when it is resumed. Not thread safe.
final class Master {
    /// The time without a report after which a driver is replaced.
    static final Duration DRIVER_SILENCE = Duration.ofSeconds(10);

    /// The maximum number of drivers of a job, since it was submitted, or resumed after an end.
    static final int ATTEMPTS_MAX = 20;

    /// How long the driver of an endless job must last to count as progress, if it reports none.
    static final Duration STEADY = Duration.ofMinutes(1);

    /// How long a master without the records of its predecessor waits for the reports of running drivers.
    static final Duration LEARNING = Duration.ofSeconds(3);

    /// The maximum number of ended jobs that are kept: of those that could continue from a checkpoint, and of the
    /// others. So short jobs never displace the checkpoints of a long one.
    static final int ENDED_MAX = 100;

    private final Map<String, MasterJob> jobs = new LinkedHashMap<>();
    private final MasterNodes nodes = new MasterNodes();
    private final Slots slots = new Slots();
    private final List<MasterEffect> effects = new ArrayList<>();
    private Instant learnsUntil = Instant.MIN;
    private long ends;

    /// A master that continues with the records of a previous one. Drivers of running jobs have [#DRIVER_SILENCE]
    /// to report that they are alive.
    Master(Collection<JobRecord> stored, Instant now) {
        stored.stream()
                .sorted(Comparator.comparing(JobRecord::submitted).thenComparing(JobRecord::id))
                .forEach(record -> jobs.put(record.id(), new MasterJob(record, now)));
    }

    /// Takes no new jobs for [#LEARNING]. A repeated submission would get a second driver with the id of the first.
    void learnFromDrivers(Instant now) {
        learnsUntil = now.plus(LEARNING);
    }

    boolean isLearning(Instant now) {
        return now.isBefore(learnsUntil);
    }

    boolean knows(NodeId node) {
        return slots.has(node);
    }

    /// For each name, 1 if its newest job has failed and was not cancelled since, and else 0.
    Map<String, Long> failedByName() {
        Map<String, Long> failed = new HashMap<>();
        jobs.values()
                .forEach(job -> failed.put(
                        job.record.plan().name(),
                        job.record.state() == JobState.FAILED && !job.record.equals(job.givenUp) ? 1L : 0L));
        return failed;
    }

    /// Returns the effects since the last call, in order.
    List<MasterEffect> effects() {
        List<MasterEffect> wanted = List.copyOf(effects);
        effects.clear();
        return wanted;
    }

    /// Carries out a request that gives no job an owner.
    MasterAnswer on(MasterRequest request, Instant now) {
        return on(request, Owner.UNKNOWN, now);
    }

    /// @param asker the owner of a job that the request submits or takes over
    MasterAnswer on(MasterRequest request, Owner asker, Instant now) {
        return switch (request) {
            case MasterRequest.Who() -> MasterAnswer.Elsewhere.UNATTENDED;
            case MasterRequest.Submit submit -> submit(submit, asker, now);
            case MasterRequest.TakeOver(String job) -> takeOver(find(job), asker, now);
            case MasterRequest.Change(String job, JobChange change) -> change(job, change, now);
            case MasterRequest.Jobs(String job) ->
                new MasterAnswer.Jobs(
                        job.isEmpty() ? views() : List.of(find(job).view()));
            case MasterRequest.Logs(String job, long from) -> find(job).journal.after(from);
            case MasterRequest.Workers() -> new MasterAnswer.Workers(slots.view());
            case MasterRequest.Register(NodeId node, int size) -> {
                nodes.heard(node, now);
                slots.add(node, size);
                yield new MasterAnswer.Noted(DriverOrder.GO);
            }
            case MasterRequest.Leave(NodeId node) -> {
                nodes.leave(node);
                slots.remove(node);
                yield new MasterAnswer.Noted(DriverOrder.STOP);
            }
            case MasterRequest.Allocate allocate -> allocate(allocate, now);
            case MasterRequest.Report report -> report(report, now);
            case MasterRequest.Ended(DriverId driver, JobEnding end) -> ended(driver, end, now);
        };
    }

    private MasterAnswer submit(MasterRequest.Submit submit, Owner asker, Instant now) {
        JobPlan plan = submit.plan();
        String id = JobNames.id(plan, submit.request());
        MasterJob job =
                JobNames.earlier(views(), submit).map(it -> jobs.get(it.id())).orElse(null);
        if (job == null && isLearning(now)) {
            return MasterAnswer.Elsewhere.UNATTENDED; // the client asks again
        } else if (job == null) {
            job = new MasterJob(
                    new JobRecord(id, plan, JobState.RUNNING, 0, 0, now, Optional.empty(), asker.uris()), now);
            jobs.put(id, job);
            job.journal.add(now, "submitted");
            drive(job, now);
        } else if (plan.isEndless() && !plan.equals(job.record.plan())) {
            replace(job, plan, asker, now);
        }
        return new MasterAnswer.Jobs(List.of(job.view()));
    }

    private void replace(MasterJob job, JobPlan plan, Owner asker, Instant now) {
        if (job.record.state() != JobState.PAUSED && !job.record.state().isEnd()) {
            throw new JobException(
                    Kind.JOB,
                    "the job '" + plan.name() + "' is " + job.record.state().text()
                            + "; pause it before you submit a change, or choose another name");
        }
        if (!job.record.plan().isSameWork(plan)) { // nobody runs other work with the rights of an owner
            job.record = job.record.ownedBy(asker.uris());
        }
        job.record = job.record.again(plan);
        job.journal.add(now, "submitted again");
        drive(job, now);
    }

    private MasterAnswer takeOver(MasterJob job, Owner asker, Instant now) {
        if (!job.record.owner().equals(asker.uris())) {
            job.record = job.record.ownedBy(asker.uris());
            job.journal.add(now, "is taken over by " + asker.name());
            if (job.record.plan().makesCalls() && job.record.state() == JobState.RUNNING) {
                job.record = job.record.again();
                drive(job, now);
            } else if (job.record.plan().makesCalls() && job.record.state() == JobState.PAUSED) {
                job.record = job.record.withoutDriver();
                leaveUndriven(job);
            }
            effects.add(new MasterEffect.Save(job.record));
        }
        return new MasterAnswer.Jobs(List.of(job.view()));
    }

    private void drive(MasterJob job, Instant now) {
        if (job.record.attempts() >= ATTEMPTS_MAX) {
            String reason =
                    "the job lost " + ATTEMPTS_MAX + " drivers, which is the limit; look at the logs of its nodes";
            end(job, job.record.plan().ended(JobState.FAILED, reason), now);
            return;
        }
        slots.release(job.record.id());
        job.record = job.record.driven();
        job.driven = now;
        job.heard = now;
        job.news = null;
        job.journal.add(now, "driver " + job.record.attempt() + " is started");
        effects.add(new MasterEffect.Save(job.record));
        effects.add(new MasterEffect.Start(job.driver(), job.record.plan()));
    }

    private void end(MasterJob job, JobEnding end, Instant now) {
        slots.release(job.record.id());
        job.record = job.record.ended(end);
        job.journal.add(now, end.how().text() + (end.failure().isEmpty() ? "" : ": " + end.failure()));
        effects.add(new MasterEffect.Save(job.record));
        job.endNumber = ++ends;
        List<MasterJob> over = jobs.values().stream()
                .filter(each -> each.record.state().isEnd() && each.keepsCheckpoints() == job.keepsCheckpoints())
                .sorted(Comparator.comparingLong(each -> each.endNumber))
                .toList();
        for (MasterJob old : over.subList(0, Math.max(0, over.size() - ENDED_MAX))) {
            jobs.remove(old.record.id());
            effects.add(new MasterEffect.Forget(old.record.id(), old.record.plan()));
        }
    }

    private MasterJob find(String wanted) {
        return Objects.requireNonNull(jobs.get(JobNames.find(views(), wanted).id()));
    }

    /// All jobs, in the order of their submission.
    List<JobView> views() {
        return jobs.values().stream().map(MasterJob::view).toList();
    }

    private MasterAnswer change(String wanted, JobChange change, Instant now) {
        MasterJob job = find(wanted);
        JobState before = job.record.state();
        switch (change) {
            case PAUSE -> {
                if (before.isEnd()) {
                    throw new JobException(
                            Kind.JOB,
                            "the job '" + wanted + "' has ended and cannot be paused; "
                                    + (before == JobState.DONE ? "submit it again" : "resume it")
                                    + " to have it run again");
                }
                become(job, before == JobState.RUNNING ? JobState.PAUSED : before, now);
            }
            case RESUME -> resume(job, now);
            case CANCEL -> cancel(job, now);
        }
        return new MasterAnswer.Jobs(List.of(job.view()));
    }

    private void become(MasterJob job, JobState state, Instant now) {
        if (job.record.state() != state) {
            job.record = job.record.in(state);
            job.journal.add(now, "is to be " + (state == JobState.CANCELLING ? "cancelled" : state.text()));
            effects.add(new MasterEffect.Save(job.record));
        }
        if (job.news != null) {
            effects.add(new MasterEffect.Send(job.driver(), job.news.driver(), state.order()));
        }
    }

    private void resume(MasterJob job, Instant now) {
        switch (job.record.state()) {
            case DONE, RUNNING, CANCELLING -> {}
            case FAILED, CANCELLED -> {
                job.record = job.record.again();
                drive(job, now);
            }
            case PAUSED -> {
                if (isDriven(job, now)) {
                    become(job, JobState.RUNNING, now);
                } else {
                    drive(job, now);
                }
            }
        }
    }

    private boolean isDriven(MasterJob job, Instant now) {
        return job.record.attempt() > 0 && !isLost(job, now);
    }

    private void cancel(MasterJob job, Instant now) {
        if (job.record.state().isEnd()) {
            job.givenUp = job.record;
            return;
        }
        if (isDriven(job, now)) {
            become(job, JobState.CANCELLING, now);
        } else {
            end(job, cancelled(job), now);
        }
    }

    private static JobEnding cancelled(MasterJob job) {
        return job.record.plan().ended(JobState.CANCELLED, "the job was cancelled");
    }

    /// Whether the driver or its job is unknown, because the records of the previous master were lost. They are
    /// then restored from the driver's report.
    private boolean isUnheardOf(DriverId driver) {
        MasterJob job = jobs.get(driver.job());
        return job == null || job.record.attempt() < driver.attempt();
    }

    private MasterAnswer allocate(MasterRequest.Allocate request, Instant now) {
        if (isUnheardOf(request.of())) {
            return new MasterAnswer.Slots(List.of(), 1);
        }
        if (!isCurrent(request.of())) {
            return new MasterAnswer.Noted(DriverOrder.STOP);
        }
        nodes.present(request.candidates(), now);
        return slots.allocate(request, nodes.areAwaited(request.candidates(), now));
    }

    private boolean isCurrent(DriverId driver) {
        MasterJob job = jobs.get(driver.job());
        return job != null
                && job.record.attempt() == driver.attempt()
                && !job.record.state().isEnd();
    }

    private MasterAnswer report(MasterRequest.Report report, Instant now) {
        if (isUnheardOf(report.of())) {
            adopt(report, now);
        }
        MasterJob job = jobs.get(report.of().job());
        if (job == null || !isCurrent(report.of())) {
            return new MasterAnswer.Noted(DriverOrder.STOP);
        }
        nodes.lives(report.news().driver());
        job.heard = now;
        job.news = report.news();
        if (job.record.plan().isEndless()
                && job.record.attempts() > 0
                && (report.news().hasProgressed() || job.driven.plus(STEADY).isBefore(now))) {
            job.record = job.record.steady();
            effects.add(new MasterEffect.Save(job.record));
        }
        if (job.record.owner().isEmpty() && !report.owner().isEmpty()) { // an older master has dropped it
            job.record = job.record.ownedBy(report.owner());
            effects.add(new MasterEffect.Save(job.record));
        }
        job.journal.addAll(report.of().attempt(), report.from(), report.lines());
        slots.adopt(report.of(), report.execution(), report.news().workers());
        return new MasterAnswer.Noted(job.record.state().order(), job.record.owner());
    }

    /// Adds a job, or a driver of it, that a master without records learns about from a report. The job gets the
    /// state that corresponds to the last order that its driver has received.
    private void adopt(MasterRequest.Report report, Instant now) {
        Optional<MasterJob> before = Optional.ofNullable(jobs.get(report.of().job()));
        JobRecord record = JobRecord.reported(report, before.map(it -> it.record), now);
        MasterJob job = new MasterJob(record, now);
        jobs.put(record.id(), job);
        job.journal.add(now, "driver " + record.attempt() + " has reported the job");
        effects.add(new MasterEffect.Save(record));
    }

    private MasterAnswer ended(DriverId driver, JobEnding end, Instant now) {
        if (isUnheardOf(driver)) {
            return new MasterAnswer.Noted(DriverOrder.GO);
        }
        MasterJob job = jobs.get(driver.job());
        if (job != null && isCurrent(driver)) {
            end(job, end, now);
        }
        return new MasterAnswer.Noted(DriverOrder.STOP);
    }

    private boolean isLost(MasterJob job, Instant now) {
        return Duration.between(job.heard, now).compareTo(DRIVER_SILENCE) > 0
                || (job.news != null && nodes.isGone(job.news.driver()));
    }

    /// Records that nodes are in the cluster, registered or not.
    void present(Collection<NodeId> there, Instant now) {
        nodes.present(there, now);
    }

    /// Checks what has timed out.
    ///
    /// @param left nodes that are known to have left
    /// @param hasNode whether any node could run a job; if not, it waits, as its nodes may start last
    void tick(Instant now, Set<NodeId> left, BiPredicate<DriverId, JobPlan> hasNode) {
        nodes.tick(now, left).forEach(slots::remove);
        for (MasterJob job : List.copyOf(jobs.values())) {
            if (!job.record.state().isEnd() && isLost(job, now)) {
                lost(job, now, hasNode);
            }
        }
    }

    private void lost(MasterJob job, Instant now, BiPredicate<DriverId, JobPlan> hasNode) {
        if (job.news != null) {
            job.journal.add(now, "driver " + job.record.attempt() + " on " + job.news.driver() + " is lost");
        }
        switch (job.record.state()) {
            case RUNNING -> {
                if (hasNode.test(job.driver(), job.record.plan())) {
                    drive(job, now);
                } else if (!job.heard.equals(Instant.EPOCH)) {
                    job.journal.add(now, "waits for a node that fits execution.selector and has the job's library");
                    leaveUndriven(job);
                }
            }
            case CANCELLING -> end(job, cancelled(job), now);
            default -> leaveUndriven(job);
        }
    }

    private void leaveUndriven(MasterJob job) {
        slots.release(job.record.id());
        job.news = null;
        job.heard = Instant.EPOCH;
    }
}
