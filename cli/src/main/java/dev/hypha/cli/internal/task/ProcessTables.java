package dev.hypha.cli.internal.task;

import dev.hypha.NodeId;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.RecordJson;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.processes.internal.node.ProcessReport;
import java.io.PrintWriter;
import java.util.Map;
import java.util.Optional;

/// The child JVMs of functions, for `hypha top`. A cluster that has had none gets no table.
record ProcessTables(Map<NodeId, ProcessReport> reports) {
    void print(PrintWriter out) {
        if (reports.values().stream().anyMatch(each -> !each.children().isEmpty())) {
            out.println();
            running().print(out);
        }
        if (reports.values().stream().anyMatch(each -> !each.lastEnded().isEmpty())) {
            out.println();
            ended().print(out);
        }
    }

    /// The report of a node as the REST API has it.
    Optional<Object> json(NodeId node) {
        return Optional.ofNullable(reports.get(node)).map(RecordJson::plain);
    }

    private Table running() {
        Table table = new Table("PROCESS OF", "NODE", "PID", "STATE", "MEMORY", "CALLS");
        reports.forEach((node, report) -> report.children()
                .forEach(each -> table.add(
                        owner(each),
                        node.name(),
                        "" + each.pid(),
                        each.state(),
                        (each.residentBytes() >> 20) + "/" + (each.limitBytes() >> 20) + " MiB",
                        "" + each.calls())));
        return table;
    }

    private Table ended() {
        Table table = new Table("PROCESSES ENDED", "NODE", "COUNT", "LATEST");
        reports.forEach((node, report) -> report.endedByReason().forEach((reason, count) -> {
            if (count > 0) {
                table.add(reason, node.name(), "" + count, latest(report, reason));
            }
        }));
        return table;
    }

    private static String latest(ProcessReport report, String reason) {
        return report.lastEnded().stream()
                .filter(each -> each.reason().equals(reason))
                .map(each -> DisplayText.line(owner(each.child()) + ": " + each.detail()))
                .findFirst()
                .orElse("-");
    }

    private static String owner(ProcessReport.ChildStatus child) {
        return child.className() + (child.unit().isEmpty() ? "" : " in " + child.unit());
    }
}
