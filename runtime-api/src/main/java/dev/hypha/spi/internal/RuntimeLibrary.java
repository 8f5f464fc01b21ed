package dev.hypha.spi.internal;

import dev.hypha.spi.internal.DeclaredFunction.Needs;
import java.util.ArrayList;
import java.util.List;

/// What the runtime itself declares in the way of a [Library]: the functions with which operators inspect and control
/// a node, and two metrics. A policy can be checked without a runtime, so these do not depend on any jar.
public final class RuntimeLibrary implements Library {
    private static final String OPERATIONS = "dev.hypha.cluster.";
    private static final List<DeclaredFunction> FUNCTIONS = operations();

    RuntimeLibrary() {}

    private static List<DeclaredFunction> operations() {
        List<DeclaredFunction> all = new ArrayList<>(List.of(
                operation("drain", Needs.DRAIN),
                operation("change", Needs.ADMINISTER),
                operation("declare-gone", Needs.ADMINISTER),
                operation("cancel", Needs.CANCEL)));
        for (String question : List.of(
                "avoidances",
                "program-hash",
                "task-events",
                "end-task-events",
                "nodes",
                "application",
                "release",
                "tasks",
                "find",
                "names",
                "describe",
                "fan-out",
                "waits",
                "explain",
                "stack",
                "functions",
                "load",
                "activity",
                "totals",
                "processors",
                "limits",
                "connections",
                "processor-uses",
                "parents",
                "timeline",
                "ended",
                "failed-calls",
                "failed-call",
                "unseen-failures",
                "latest-attempts",
                "past")) {
            all.add(operation(question, Needs.READ_STATE));
        }
        return List.copyOf(all);
    }

    private static DeclaredFunction operation(String name, Needs permission) {
        return DeclaredFunction.named(OPERATIONS.concat(name))
                .needing(permission)
                .withoutSlot()
                .unlisted();
    }

    /// Whether a function is an operator's request, which a node also answers while it starts, drains or is fenced.
    ///
    /// @param function its declaration
    /// @return false for all functions of libraries
    public static boolean isOperation(DeclaredFunction function) {
        for (DeclaredFunction each : FUNCTIONS) {
            if (each.name().equals(function.name())) {
                return true;
            }
        }
        return false;
    }

    @Override
    public String section() {
        return "runtime";
    }

    @Override
    public List<DeclaredFunction> functions() {
        return FUNCTIONS;
    }

    @Override
    public List<DeclaredMetric> metrics() {
        return List.of(
                DeclaredMetric.gauge(
                                "hypha.placement.avoided",
                                "{function}",
                                "Functions for which this caller avoids a node, because calls fail there that succeed elsewhere.")
                        .by("hypha.peer.name"),
                DeclaredMetric.gauge(
                                "hypha.node.release",
                                "{release}",
                                "The number of the release of Hypha that this node of a cluster runs, with its commit.")
                        .by("hypha.commit"));
    }
}
