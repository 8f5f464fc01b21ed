package dev.hypha.cli.internal.run.kubernetes;

import dev.hypha.cli.internal.run.hosts.Tool;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.support.DisplayText;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/// Tells the user why pods of a Job do not run, once for each kind of cause. Used by one thread after the other.
final class MissingPods {
    /// A Job makes its pods, and the scheduler places them, well within this time.
    private static final Duration USUAL_WAIT = Duration.ofSeconds(1);

    private static final Duration SLOW_START = Duration.ofSeconds(15);

    /// A registry may fail once, and the pods of the run before may still hold the quota.
    private static final Duration REFUSED_MAX = Duration.ofSeconds(12);

    private static final String WRONG_IMAGE = "ErrImage.*|ImagePullBackOff|InvalidImageName";

    /// @param kind equal for problems that differ only in names of pods and in numbers
    private record Refusal(String kind, String cause, String remedy) {
        LaunchException exception() {
            return LaunchException.ofScheduler(
                    "Kubernetes cannot start the pods (" + DisplayText.line(cause) + "); " + remedy);
        }
    }

    private final RunJob job;
    private final Messages messages;
    private final LongSupplier nanos;
    private final Set<String> reported = new HashSet<>();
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
    void explain(List<Pod> pods, Kubectl kubectl) throws InterruptedException {
        long running = pods.stream().filter(Pod::takesWorker).count();
        hasAnyRun |= running > 0;
        incompleteSince =
                running >= job.pods() ? Optional.empty() : incompleteSince.or(() -> Optional.of(nanos.getAsLong()));
        if (incompleteSince.isEmpty() || !hasPassed(USUAL_WAIT, incompleteSince.get())) {
            return;
        }
        List<Pod> pending = pods.stream()
                .filter(pod -> pod.isWanted() && !pod.takesWorker())
                .toList();
        Optional<Refusal> ofPods =
                pods.stream().flatMap(pod -> refusalOf(pod).stream()).findFirst();
        long unmade = job.pods() - pods.stream().filter(pod -> !pod.hasEnded()).count();
        Optional<Refusal> ofJob = unmade > 0 && ofPods.isEmpty() && (pods.isEmpty() || !reported.contains("unmade"))
                ? whyUnmade(kubectl)
                : Optional.empty();
        if (ofJob.isPresent() && !pods.isEmpty()) {
            waits("unmade", unmade, ofJob.get().cause() + "; " + ofJob.get().remedy());
        }
        refused(ofPods.or(() -> ofJob.filter(_ -> pods.isEmpty())));
        List<String> unscheduled =
                pending.stream().flatMap(pod -> pod.whyUnscheduled().stream()).toList();
        if (!unscheduled.isEmpty()) {
            waits(
                    "unscheduled",
                    unscheduled.size(),
                    unscheduled.getFirst().replaceFirst("\\.?( no new claims.*| preemption: .*)?$", "")
                            + "; they join when there is room");
        } else if (ofPods.isEmpty()
                && ofJob.isEmpty()
                && !reported.contains("unmade")
                && hasPassed(SLOW_START, incompleteSince.get())) {
            waits(
                    "slow",
                    job.pods() - running,
                    "an image may be on its way, or a volume be missing; see 'kubectl describe "
                            + (pending.isEmpty()
                                    ? "job " + job.name()
                                    : "pod " + pending.getFirst().name()) + "'");
        }
    }

    private Optional<Refusal> refusalOf(Pod pod) {
        for (Json state : pod.isWanted() ? pod.states("waiting") : List.<Json>of()) {
            if (state.text("reason").matches(WRONG_IMAGE)) {
                return Optional.of(
                        new Refusal(
                                "image",
                                text(state),
                                "name an image that the cluster can pull with --image; a private one needs imagePullSecrets in --pod-template"));
            } else if (state.text("reason").endsWith("Error")) {
                return Optional.of(new Refusal("container", text(state), "correct --pod-template or --image"));
            }
        }
        return pod.states("terminated").stream()
                .filter(state -> !hasAnyRun && !state.text("exitCode").equals("0"))
                .map(state -> new Refusal(
                        "ended",
                        text(state),
                        "the image needs a POSIX shell with the usual tools; see 'kubectl logs " + pod.name() + "'"))
                .findFirst();
    }

    private static String text(Json state) {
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
                    job.pods(),
                    "the Job has not made all its pods, perhaps for a full quota; to see the cause, ask for the right to list events");
        }
        return !events.isSuccess()
                ? Optional.empty()
                : Json.parse(events.output()).objects("items").stream()
                        .max(Comparator.comparing(event -> event.text("lastTimestamp")))
                        .map(event -> event.text("message"))
                        .map(cause -> new Refusal(
                                "unmade",
                                cause,
                                Kubectl.remedy(cause).orElse("see 'kubectl describe job " + job.name() + "'")));
    }

    private void refused(Optional<Refusal> refusal) {
        if (refusal.isEmpty()) {
            firstRefusal = Optional.empty();
        } else if (firstRefusal.isEmpty()) {
            firstRefusal = refusal.map(Refusal::exception);
            refusedSince = nanos.getAsLong();
            if (reported.add(refusal.get().kind())) {
                messages.sayOnce(String.valueOf(firstRefusal.orElseThrow().getMessage()));
            }
        }
    }

    private void waits(String kind, long count, String reason) {
        if (reported.add(kind)) {
            messages.say("HYP-LAUNCH-009 " + count + " of " + job.pods() + " workers wait for Kubernetes: "
                    + DisplayText.line(reason));
        }
    }

    /// @throws LaunchException if no pod has ever run, and Kubernetes has kept refusing them
    void throwIfHopeless() {
        if (!hasAnyRun && firstRefusal.isPresent() && hasPassed(REFUSED_MAX, refusedSince)) {
            throw firstRefusal.get();
        }
    }

    private boolean hasPassed(Duration time, long since) {
        return nanos.getAsLong() - since >= time.toNanos();
    }
}
