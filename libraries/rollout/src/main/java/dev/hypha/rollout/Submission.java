package dev.hypha.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.DistributedRuntime;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.NodeInfo;
import dev.hypha.Placement;
import dev.hypha.TaskContext;
import dev.hypha.Toleration;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Versioned;
import dev.hypha.coordination.Write;
import dev.hypha.rollout.internal.Texts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Has a driver check a plan, and stores it. Only drivers know the application's steps and settings.
record Submission(DistributedRuntime runtime, Ledger ledger) {
    private static final int PROBLEMS_SHOWN = 50;
    private static final Duration SEARCH = Duration.ofSeconds(12);
    private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(5);

    /// Checks a plan on a driver.
    ///
    /// @return a `PlanReader.Checked` as JSON
    @DistributedFunction(name = "dev.hypha.rollout.check", idempotent = true)
    static String checkHere(String plan, String suffix, boolean preview) {
        return Texts.json(RolloutService.of(TaskContext.current().runtime())
                .driver()
                .orElseThrow(() -> new IllegalStateException("this node no longer drives"))
                .check(new Plan(plan), suffix, preview));
    }

    PlanReader.Checked check(Plan plan, String suffix, boolean preview) throws InterruptedException {
        Optional<RolloutDriver> own = RolloutService.of(runtime).driver();
        PlanReader.Checked checked = own.isPresent()
                ? own.get().check(plan, suffix, preview)
                : askDriver(SubmissionCalls.checkHere(plan.text(), suffix, preview));
        List<String> problems = checked.problems();
        if (!problems.isEmpty()) {
            throw RolloutException.Kind.INVALID.because(
                    "the plan has " + (problems.size() == 1 ? "a mistake" : problems.size() + " mistakes") + ":"
                            + problems.stream()
                                    .limit(PROBLEMS_SHOWN)
                                    .map(each -> "\n  " + each)
                                    .collect(Collectors.joining()));
        }
        return checked;
    }

    /// Waits as long as a change of the driver usually takes.
    private PlanReader.Checked askDriver(Call<String> call) throws InterruptedException {
        String why = "no node has ever driven; set rollout.drive on a worker";
        for (long begun = System.nanoTime(); System.nanoTime() - begun < SEARCH.toNanos(); Thread.sleep(200)) {
            Optional<NodeId> driver = ledger.beats
                    .get(Ledger.HEARTBEAT)
                    .map(beat -> new NodeId(beat.value().driver().node()));
            if (driver.isEmpty()) {
                continue;
            }
            why = "the last driver, " + driver.get() + ", is not connected; start a worker with rollout.drive";
            if (runtime.nodes().stream()
                    .anyMatch(node -> node.id().equals(driver.get()) && node.state() == NodeInfo.State.ACTIVE)) {
                try {
                    return Texts.read(
                            runtime.spawn(call.on(Placement.onNode(driver.get()).tolerating(Toleration.everything()))
                                            .within(CHECK_TIMEOUT))
                                    .join(),
                            PlanReader.Checked.class);
                } catch (CallFailedException e) {
                    why = e.failure().message();
                    if (e.failure() instanceof Failure.Denied) {
                        throw new CoordinationException(CoordinationException.Kind.DENIED, why);
                    }
                }
            }
        }
        throw RolloutException.Kind.NO_DRIVER.because("no driver has checked the plan: " + why);
    }

    /// Returns the id. The plan's own record is written last, so no task starts before all are stored.
    String submit(Plan text, String key) throws InterruptedException {
        PlanReader.Checked checked = check(
                text, Texts.digest((key + "\n" + text.text()).getBytes(UTF_8)).substring(0, 12), false);
        PlanRecord plan = checked.plan().orElseThrow();
        while (ledger.states.get(Ledger.PLANS + plan.id()).isEmpty()) {
            try {
                store(plan, checked.tasks());
                break;
            } catch (CoordinationException e) {
                if (!Ledger.isConflict(e)) { // otherwise another submission came first
                    throw e;
                }
            }
        }
        return plan.id();
    }

    private void store(PlanRecord plan, List<TaskRecord.Assignment> tasks) throws InterruptedException {
        var unusedButChecked = ledger.adding(plan); // a plan without room is refused before its tasks are stored
        List<TaskRecord> present =
                ledger.tasks(plan.id()).stream().map(Versioned::value).toList();
        if (present.stream().anyMatch(task -> task.sequence() > 1)
                && ledger.states.get(Ledger.PLANS + plan.id()).isEmpty()) {
            throw RolloutException.Kind.REFUSED.because(
                    "the plan " + plan.id() + " with this key is being forgotten; use another key");
        }
        Set<String> stored = present.stream().map(TaskRecord::tenant).collect(Collectors.toSet());
        List<List<Write>> writes = new ArrayList<>();
        tasks.stream()
                .filter(task -> !stored.contains(task.tenant()))
                .forEach(task -> writes.add(ledger.writes(
                        Optional.empty(),
                        TaskMachine.create(task, plan.stages(), plan.submitted()),
                        Condition.absent())));
        writes.add(ledger.adding(plan));
        ledger.commitEach(writes, each -> each, (_, _) -> {});
    }
}
