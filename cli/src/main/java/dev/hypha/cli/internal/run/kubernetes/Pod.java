package dev.hypha.cli.internal.run.kubernetes;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A pod of the run's Job, as `kubectl get` shows it.
record Pod(Json json) {
    String name() {
        return json.object("metadata").text("name");
    }

    /// The name of the worker's container.
    String container() {
        return json.object("spec").objects("containers").getFirst().text("name");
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
        return !json.object("metadata").has("deletionTimestamp") && !hasEnded();
    }

    boolean hasEnded() {
        return List.of("Succeeded", "Failed").contains(status().text("phase")) || state().has("terminated");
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

    /// The states `waiting` or `terminated` of its containers, each with a `reason` and perhaps a `message`.
    List<Json> states(String kind) {
        return Stream.of("initContainerStatuses", "containerStatuses")
                .flatMap(list -> status().objects(list).stream())
                .map(each -> each.object("state"))
                .filter(state -> state.has(kind))
                .map(state -> state.object(kind))
                .toList();
    }

    private Json state() {
        return status().objects("containerStatuses").stream()
                .filter(each -> each.text("name").equals(container()))
                .map(each -> each.object("state"))
                .findAny()
                .orElseGet(Json::empty);
    }

    private Json status() {
        return json.object("status");
    }
}
