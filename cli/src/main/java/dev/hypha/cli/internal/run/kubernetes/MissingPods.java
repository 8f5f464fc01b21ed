package dev.hypha.cli.internal.run.kubernetes;

import dev.hypha.cli.internal.run.hosts.Tool;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.JsonObject;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/// Tells the user why pods of a Job do not run, once for each kind of cause. Used by one thread after the other.
final class MissingPods {
    /// A Job makes its pods, and the scheduler places them, well within this time.
    private static final Duration USUAL_WAIT = Duration.ofSeconds(1);

    private static final Duration SLOW_START = Duration.ofSeconds(15);

    /// A name server may fail once, and a secret may be made just after the run has begun.
    private static final Duration REFUSED_MAX = Duration.ofSeconds(12);

    private static final String WRONG_IMAGE = "ErrImage.*|ImagePullBackOff|InvalidImageName";

    /// What a registry or a name server says of an image that is not there, or not for this user.
    private static final Pattern NO_SUCH_IMAGE = Pattern.compile(
            "(?is).*(InvalidImageName|ErrImageNeverPull|not found|manifest unknown|does not exist|denied|unauthorized"
                    + "|authorization failed|forbidden|no match for platform|lookup ).*");

    /// A quota of which nothing is used has no room for a pod at any time.
    private static final Pattern QUOTA_IN_USE = Pattern.compile("(?s).*used: \\S*=[1-9].*");

    /// So many pods must have failed before a container other than the worker's counts as broken.
    private static final int FAILED_PODS_MAX = 3;

    /// @param kind equal for problems that differ only in names of pods and in numbers
    /// @param mayPass whether a later pod may start although the user changes nothing
    private record Refusal(String kind, String cause, String remedy, boolean mayPass) {
        LaunchException exception() {
            return LaunchException.ofScheduler(
                    "Kubernetes cannot start the pods (" + DisplayText.line(cause) + "); " + remedy);
        }
    }

    private final RunJob job;
    private final Messages messages;
    private final LongSupplier nanos;
    private final Set<String> reported = new HashSet<>();
    private final Set<String> failedPods = new HashSet<>();
    private int wanted;
    private volatile boolean areAllQueued;
    private boolean hasAnyRun;
    private Optional<Long> incompleteSince = Optional.empty();
    private Optional<LaunchException> firstRefusal = Optional.empty();
    private long refusedSince;

    MissingPods(RunJob job, Messages messages, LongSupplier nanos) {
        this.job = job;
        this.messages = messages;
        this.nanos = nanos;
    }

    /// Takes each new list of the Job's pods.
    ///
    /// @param workers how many the run wants now
    void explain(List<Pod> pods, int workers, Kubectl kubectl) throws InterruptedException {
        wanted = workers;
        long running = pods.stream().filter(Pod::takesWorker).count();
        hasAnyRun |= running > 0;
        incompleteSince =
                running >= wanted ? Optional.empty() : incompleteSince.or(() -> Optional.of(nanos.getAsLong()));
        if (incompleteSince.isEmpty() || !hasPassed(USUAL_WAIT, incompleteSince.get())) {
            return;
        }
        List<Pod> pending = pods.stream()
                .filter(pod -> pod.isWanted() && !pod.takesWorker())
                .toList();
        pods.stream().filter(pod -> pod.failedContainer().isPresent()).forEach(pod -> failedPods.add(pod.name()));
        Optional<Refusal> ofPods =
                pods.stream().flatMap(pod -> refusalOf(pod).stream()).min(Comparator.comparing(Refusal::mayPass));
        long unmade = wanted - pods.stream().filter(pod -> !pod.hasEnded()).count();
        Optional<Refusal> ofJob = unmade > 0 && ofPods.isEmpty() && (pods.isEmpty() || !reported.contains("unmade"))
                ? whyUnmade(kubectl)
                : Optional.empty();
        if (ofJob.isPresent() && (!pods.isEmpty() || ofJob.get().mayPass())) {
            waits("unmade", unmade, ofJob.get().cause() + "; " + ofJob.get().remedy());
        }
        refused(ofPods.or(() -> ofJob.filter(it -> pods.isEmpty() && !it.mayPass())));
        List<String> unscheduled =
                pending.stream().flatMap(pod -> pod.whyUnscheduled().stream()).toList();
        areAllQueued = unscheduled.size() + (reported.contains("unmade") ? unmade : 0) >= wanted;
        if (!unscheduled.isEmpty()) {
            waits(
                    "unscheduled",
                    unscheduled.size(),
                    unscheduled.getFirst().replaceFirst("\\.?( no new claims.*| preemption: .*)?$", "")
                            + "; they join when there is room");
        } else if (ofPods.isEmpty()
                && ofJob.isEmpty()
                && !reported.contains("unmade")
                && (!pending.isEmpty() || pods.stream().noneMatch(Pod::isCountedByJob) || running > 0)
                && hasPassed(SLOW_START, incompleteSince.get())) {
            waits(
                    "slow",
                    wanted - running,
                    "an image may be on its way, or a volume be missing; see 'kubectl describe "
                            + (pending.isEmpty()
                                    ? "job " + job.name()
                                    : "pod " + pending.getFirst().name()) + "'");
        }
    }

    private Optional<Refusal> refusalOf(Pod pod) {
        for (JsonObject state : pod.isWanted() ? pod.waitingStates() : List.<JsonObject>of()) {
            if (state.text("reason").matches(WRONG_IMAGE)) {
                return Optional.of(new Refusal(
                        "image",
                        text(state),
                        "name an image that the cluster can pull with --image; a private one needs imagePullSecrets in --pod-template",
                        !NO_SUCH_IMAGE.matcher(text(state)).matches()));
            } else if (state.text("reason").endsWith("Error")) {
                return Optional.of(new Refusal("container", text(state), "correct --pod-template or --image", false));
            }
        }
        return pod.failedContainer().filter(_ -> !hasAnyRun).map(failed -> refusalOf(pod, failed));
    }

    private Refusal refusalOf(Pod pod, Pod.Failed failed) {
        String logs = "see 'kubectl logs " + pod.name() + " --container " + failed.container() + "'";
        return failed.isOfWorker()
                ? new Refusal(
                        "ended",
                        text(failed.state()),
                        "the image needs a POSIX shell with the usual tools; " + logs,
                        false)
                : new Refusal(
                        "other container",
                        "the container " + failed.container() + " has failed: " + text(failed.state()),
                        logs,
                        failedPods.size() < FAILED_PODS_MAX * wanted);
    }

    private static String text(JsonObject state) {
        return state.text("reason") + ": "
                + (state.has("message") ? state.text("message") : "exit code " + state.text("exitCode"));
    }

    /// Only the Job's events tell of a quota, or of a rule that the pods break.
    private Optional<Refusal> whyUnmade(Kubectl kubectl) throws InterruptedException {
        Tool.Result events = kubectl.run(
                "",
                "get",
                "events",
                "--field-selector=reason=FailedCreate,involvedObject.name=" + job.name(),
                "--output=json");
        if (events.errors().contains("(Forbidden)")) {
            waits(
                    "events",
                    wanted,
                    "the Job has not made all its pods, perhaps for a full quota; to see the cause, ask for the right to list events");
        }
        return !events.isSuccess()
                ? Optional.empty()
                : Kubectl.parse(events.output()).objects("items").stream()
                        .max(Comparator.comparing(event -> event.text("lastTimestamp")))
                        .map(event -> event.text("message"))
                        .map(cause -> new Refusal(
                                "unmade",
                                cause,
                                Kubectl.remedy(cause).orElse("see 'kubectl describe job " + job.name() + "'"),
                                QUOTA_IN_USE.matcher(cause).matches() || cause.contains("failed calling webhook")));
    }

    private void refused(Optional<Refusal> refusal) {
        if (refusal.isEmpty()) {
            firstRefusal = Optional.empty();
        } else if (refusal.get().mayPass()) {
            if (firstRefusal.isEmpty()) { // else it may be only a pause between two pulls, which has no cause
                waits(
                        refusal.get().kind() + " for now",
                        wanted,
                        refusal.get().cause() + "; Kubernetes tries again. If that goes on, "
                                + refusal.get().remedy());
            }
        } else if (firstRefusal.isEmpty()) {
            firstRefusal = refusal.map(Refusal::exception);
            refusedSince = nanos.getAsLong();
            if (reported.add(refusal.get().kind())) {
                messages.sayOnce(String.valueOf(firstRefusal.orElseThrow().getMessage()));
            }
        }
    }

    /// Whether all pods wait for room on a node or in a quota. Any thread may ask.
    boolean areAllQueued() {
        return areAllQueued;
    }

    private void waits(String kind, long count, String reason) {
        if (reported.add(kind)) {
            messages.say("HYP-LAUNCH-009 " + count + " of " + wanted + " workers wait for Kubernetes: "
                    + DisplayText.line(reason));
        }
    }

    /// @throws LaunchException if no pod has ever run, and Kubernetes has kept refusing them for a cause that stays
    void throwIfHopeless() {
        if (!hasAnyRun && firstRefusal.isPresent() && hasPassed(REFUSED_MAX, refusedSince)) {
            throw firstRefusal.get();
        }
    }

    private boolean hasPassed(Duration time, long since) {
        return nanos.getAsLong() - since >= time.toNanos();
    }
}
