package dev.hypha.sql.internal;

import dev.hypha.ClusterNode;
import dev.hypha.NodeFacts;
import dev.hypha.NodeId;
import dev.hypha.Outcome;
import dev.hypha.Taint;
import dev.hypha.spi.Catalogue;
import dev.hypha.sql.spi.ClusterScan;
import dev.hypha.sql.spi.Table;
import dev.hypha.sql.spi.TableProvider;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The tables of nodes and their functions.
public final class NodeTables implements TableProvider {
    record NodeRow(
            NodeId name,
            ClusterNode.State state,
            boolean worker,
            String version,
            double load,
            List<String> endpoints,
            List<String> taints) {}

    record LabelRow(NodeId node, String key, String value) {}

    record ResourceRow(NodeId node, String name, long amount) {}

    record LoadRow(
            NodeId node,
            int slots,
            int slotsTaken,
            int queued,
            long started,
            Optional<Double> cpuLoad,
            int processors,
            long heapUsedBytes,
            long heapMaxBytes,
            Duration uptimeSeconds) {}

    record FunctionRow(
            NodeId node,
            String name,
            String id,
            boolean bound,
            boolean idempotent,
            boolean nonBlocking,
            boolean checkpointed,
            int running,
            int waiting,
            int queued) {}

    /// For [java.util.ServiceLoader].
    public NodeTables() {}

    @Override
    public List<Table<?>> tables() {
        return List.of(
                Table.of("nodes", "The nodes of the cluster.", NodeRow.class, NodeTables::readNodes),
                Table.of(
                        "labels",
                        "The labels of each node.",
                        LabelRow.class,
                        (scan, rows) -> members(scan)
                                .forEach(node -> node.facts()
                                        .labels()
                                        .forEach((key, value) -> rows.accept(new LabelRow(node.id(), key, value))))),
                Table.of(
                        "resources",
                        "The resources that each node offers.",
                        ResourceRow.class,
                        (scan, rows) -> members(scan)
                                .forEach(node -> node.facts()
                                        .capacity()
                                        .forEach((name, amount) ->
                                                rows.accept(new ResourceRow(node.id(), name, amount))))),
                Table.of(
                        "loads",
                        "The slots, processors and memory of each worker.",
                        LoadRow.class,
                        NodeTables::readLoads),
                Table.of(
                        "functions",
                        "The functions of each worker, with their numbers of tasks.",
                        FunctionRow.class,
                        NodeTables::readFunctions));
    }

    @Override
    public List<Catalogue> catalogues() {
        return List.of(new StateFunctionsCatalogue());
    }

    private static List<ClusterNode> members(ClusterScan scan) throws InterruptedException {
        return switch (scan.operator().nodes()) {
            case Outcome.Success<List<ClusterNode>>(List<ClusterNode> nodes) -> nodes;
            case Outcome.Failed<List<ClusterNode>>(var _, var failure) ->
                throw new IllegalStateException(failure.code() + " " + failure.message());
        };
    }

    private static void readNodes(ClusterScan scan, Consumer<NodeRow> rows) throws InterruptedException {
        for (ClusterNode node : members(scan)) {
            NodeFacts facts = node.facts();
            rows.accept(new NodeRow(
                    node.id(),
                    node.state(),
                    facts.runsCalls(),
                    facts.version(),
                    facts.loadPerMille() / 1e3,
                    node.endpoints(),
                    facts.taints().stream().map(Taint::toString).toList()));
        }
    }

    private static void readLoads(ClusterScan scan, Consumer<LoadRow> rows) throws InterruptedException {
        scan.answered(scan.operator().asking(scan.workers()).load())
                .forEach((node, load) -> rows.accept(new LoadRow(
                        node,
                        load.slots().concurrency(),
                        load.slots().taken(),
                        load.slots().queued(),
                        load.slots().started(),
                        Optional.of(load.machine().cpuLoad()).filter(share -> share >= 0),
                        load.machine().processors(),
                        load.machine().heapUsedBytes(),
                        load.machine().heapMaxBytes(),
                        load.machine().uptime())));
    }

    private static void readFunctions(ClusterScan scan, Consumer<FunctionRow> rows) throws InterruptedException {
        scan.answered(scan.operator().asking(scan.workers()).functions())
                .forEach((node, functions) -> functions.forEach(it -> rows.accept(new FunctionRow(
                        node,
                        it.name(),
                        it.id(),
                        it.traits().bound(),
                        it.traits().idempotent(),
                        it.traits().nonBlocking(),
                        it.traits().checkpointed(),
                        it.load().running(),
                        it.load().waiting(),
                        it.load().queued()))));
    }
}
