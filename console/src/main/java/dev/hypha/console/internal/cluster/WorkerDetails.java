package dev.hypha.console.internal.cluster;

import dev.hypha.cluster.ApplicationVersion;
import dev.hypha.cluster.HyphaRelease;
import dev.hypha.core.Avoidance;
import dev.hypha.core.FunctionActivity;
import dev.hypha.core.FunctionLimit;
import dev.hypha.core.FunctionWaits;
import dev.hypha.core.ProcessorLoad;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a worker has reported beside its activity. Workers of older versions report only a part.
///
/// @param release which release of Hypha it runs
/// @param application which code it runs
/// @param waits what its functions wait for, by name; asked only while one of them may be slow
/// @param avoidances the callers that avoid it
/// @param processors how its calls use its processors
/// @param limits those of its functions for which calls wait
record WorkerDetails(
        Optional<HyphaRelease> release,
        Optional<ApplicationVersion> application,
        Map<String, FunctionWaits> waits,
        List<Avoidance> avoidances,
        Optional<ProcessorLoad> processors,
        List<FunctionLimit> limits,
        Map<String, FunctionActivity.Ended> unseenFailures) {
    static final WorkerDetails NONE = new WorkerDetails(
            Optional.empty(), Optional.empty(), Map.of(), List.of(), Optional.empty(), List.of(), Map.of());

    WorkerDetails with(Optional<HyphaRelease> known) {
        return new WorkerDetails(known, application, waits, avoidances, processors, limits, unseenFailures);
    }
}
