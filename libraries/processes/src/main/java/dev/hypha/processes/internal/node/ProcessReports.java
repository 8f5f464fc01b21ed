package dev.hypha.processes.internal.node;

import dev.hypha.DistributedRuntime;
import dev.hypha.JoinHandle;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.blobs.internal.transfer.Workers;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.Catalogue;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The reports of several workers. Those without this library are in neither map.
///
/// @param missing why workers have not answered
public record ProcessReports(Map<NodeId, ProcessReport> answered, Map<NodeId, String> missing) {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final String UNKNOWN_FUNCTION = "HYP-CALL-008";

    /// What a runtime that lists its catalogues needs for [#ask].
    public static Catalogue catalogue() {
        return new ProcessServiceCatalogue();
    }

    /// Asks some of the active workers at once.
    public static ProcessReports ask(DistributedRuntime runtime, Predicate<NodeId> wanted) throws InterruptedException {
        Workers workers = new Workers(NodeBridge.of(runtime));
        Map<NodeId, JoinHandle<ProcessReport>> asked = new HashMap<>();
        workers.active().stream()
                .filter(wanted)
                .forEach(each -> asked.put(
                        each, workers.ask(each, ProcessServiceCalls.report().within(PATIENCE))));
        ProcessReports all = new ProcessReports(new TreeMap<>(), new TreeMap<>());
        for (var each : asked.entrySet()) {
            switch (each.getValue().outcome()) {
                case Outcome.Success(var report) -> all.answered.put(each.getKey(), report);
                case Outcome.Failed(var _, var why) when why.code().equals(UNKNOWN_FUNCTION) -> {}
                case Outcome.Failed(var _, var why) -> all.missing.put(each.getKey(), why.message());
            }
        }
        return all;
    }
}
