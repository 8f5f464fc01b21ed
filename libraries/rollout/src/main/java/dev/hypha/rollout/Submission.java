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
import dev.hypha.coordination.CoordinationException;
import dev.hypha.rollout.internal.PlanReader;
import dev.hypha.rollout.internal.PlanRecord;
import dev.hypha.rollout.internal.PlanRules;
import dev.hypha.rollout.internal.PlanStore;
import dev.hypha.rollout.internal.PlanWriter;
import dev.hypha.rollout.internal.Texts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Has a driver check a plan, and stores it. Only drivers know the application's steps and settings.
///
/// The processor names the public `SubmissionCatalogue` after this class, so it keeps its name and package.
record Submission(DistributedRuntime runtime, PlanStore planStore) {
    /// The suffix of a dry run that shows secrets. It is no argument of its own, so that earlier drivers can be asked.
    static final String WITH_SECRETS = "unmasked";

    private static final Logger LOG = LoggerFactory.getLogger(Rollouts.class);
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
            Optional<NodeId> driver = planStore.lastDriver();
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

    /// Returns the id.
    String submit(Plan text, String key) throws InterruptedException {
        PlanReader.Checked checked = check(
                text, Texts.digest((key + "\n" + text.text()).getBytes(UTF_8)).substring(0, 12), false);
        PlanRecord plan = checked.plan().orElseThrow();
        new PlanWriter(planStore).add(plan, checked.tasks());
        log(PlanRules.of(plan).warnings());
        return plan.id();
    }

    PlanCheck dryRun(Plan plan, boolean showsSecrets) throws InterruptedException {
        PlanReader.Checked checked = check(plan, showsSecrets ? WITH_SECRETS : "preview", true);
        PlanRules rules = PlanRules.of(checked.plan().orElseThrow());
        return new PlanCheck(checked.preview().orElseThrow(), rules.describe(), rules.warnings());
    }

    static void log(List<String> warnings) {
        warnings.forEach(each -> LOG.warn("HYP-ROLL-008 {}", each));
    }
}
