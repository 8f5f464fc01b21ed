package dev.hypha.cli.internal.run.kubernetes;

import dev.hypha.cli.internal.run.workers.MachineEnd;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A pod of the run's Job, as `kubectl get` shows it.
///
/// @param container the name of the worker's, beside which a webhook may have put others
record Pod(JsonObject json, String container) {
    /// Kubernetes removes a pod well within this time after its last container has ended.
    private static final Duration REMOVAL_MAX = Duration.ofSeconds(10);

    private static final String JOB_FINALIZER = "batch.kubernetes.io/job-tracking";

    String name() {
        return json.object("metadata").text("name");
    }

    /// The file by which its worker ends it.
    String exitFile() {
        return PodTemplate.EXIT + json.object("metadata").text("uid");
    }

    /// The digest of the image that its worker's container runs.
    Optional<String> imageDigest() {
        return Optional.of(containerStatus().text("imageID").replaceFirst(".*@", ""))
                .filter(digest -> !digest.isEmpty());
    }

    String address() {
        return status().text("podIP");
    }

    /// How long it has between SIGTERM and SIGKILL.
    Duration terminationGrace() {
        return Duration.ofSeconds(Long.parseLong(json.object("spec").text("terminationGracePeriodSeconds")));
    }

    /// Whether it has neither ended nor been told to.
    boolean isWanted() {
        return !isDeleted() && !hasEnded();
    }

    boolean isDeleted() {
        return json.object("metadata").has("deletionTimestamp");
    }

    /// Whether its worker's container has ended, or its node has not said so long after it should have.
    boolean hasEnded() {
        return !isCountedByJob() || state().has("terminated") || isOverdue();
    }

    /// A Job replaces a pod only when all its containers have ended, and its node has said so.
    boolean isCountedByJob() {
        return !List.of("Succeeded", "Failed").contains(status().text("phase"));
    }

    /// Whether the Job's controller may still take it for running. That removes its finalizer from a pod whose end it
    /// has seen.
    boolean isTrackedByJob() {
        return isCountedByJob() || json.object("metadata").texts("finalizers").contains(JOB_FINALIZER);
    }

    /// The time of its deletion is that at which its grace ends.
    private boolean isOverdue() {
        return isDeleted()
                && Instant.parse(json.object("metadata").text("deletionTimestamp"))
                        .plus(REMOVAL_MAX)
                        .isBefore(Instant.now());
    }

    /// Why Kubernetes has ended it, if it says so.
    Optional<MachineEnd> whyEnded() {
        Optional<String> ofPod = Optional.of(status().text("message"))
                .filter(message -> !message.isBlank())
                .or(() -> status().objects("conditions").stream()
                        .filter(each -> each.text("type").equals("DisruptionTarget"))
                        .map(each -> each.text("message"))
                        .findAny());
        return ofPod.or(() -> Optional.of("its container has taken more than its --memory")
                        .filter(_ -> failedContainer()
                                .filter(it ->
                                        it.isOfWorker && it.state.text("reason").equals("OOMKilled"))
                                .isPresent()))
                .or(() -> Optional.of("its pod was deleted").filter(_ -> isDeleted()))
                .map(reason -> new MachineEnd(
                        DisplayText.line(reason.strip()),
                        Optional.of("raise its ephemeral-storage in --pod-template")
                                .filter(_ -> reason.matches("(?s).*ephemeral.*(exceed|limit).*"))));
    }

    boolean takesWorker() {
        return isWanted() && state().has("running") && !address().isEmpty();
    }

    /// The scheduler's reason, while no node is chosen.
    Optional<String> whyUnscheduled() {
        return status().objects("conditions").stream()
                .filter(each -> each.text("type").equals("PodScheduled")
                        && each.text("status").equals("False"))
                .map(each -> each.has("message") ? each.text("message") : each.text("reason"))
                .findAny();
    }

    /// Why its containers wait, each with a `reason` and perhaps a `message`.
    List<JsonObject> waitingStates() {
        return Stream.of("initContainerStatuses", "containerStatuses")
                .flatMap(list -> status().objects(list).stream())
                .map(each -> each.object("state"))
                .filter(state -> state.has("waiting"))
                .map(state -> state.object("waiting"))
                .toList();
    }

    /// A container that has ended with an error.
    ///
    /// @param state with a `reason`, an `exitCode` and perhaps a `message`
    record Failed(String container, boolean isOfWorker, JsonObject state) {}

    Optional<Failed> failedContainer() {
        return Stream.of("initContainerStatuses", "containerStatuses")
                .flatMap(list -> status().objects(list).stream())
                .filter(each -> each.object("state").has("terminated"))
                .map(each -> new Failed(
                        each.text("name"),
                        each.text("name").equals(container),
                        each.object("state").object("terminated")))
                .filter(each -> !each.state.text("exitCode").equals("0"))
                .findFirst();
    }

    private JsonObject state() {
        return containerStatus().object("state");
    }

    private JsonObject containerStatus() {
        return status().objects("containerStatuses").stream()
                .filter(each -> each.text("name").equals(container))
                .findAny()
                .orElseGet(JsonObject::empty);
    }

    private JsonObject status() {
        return json.object("status");
    }
}
