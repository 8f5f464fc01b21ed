package dev.hypha.cli.internal.durable;

import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.durable.CallQuery;
import dev.hypha.durable.CallState;
import dev.hypha.durable.CallStatus;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// The calls that a command exports: some ids, or all unfinished calls that pass a filter.
final class CallSelection {
    @Parameters(paramLabel = "ID", description = "The ids of workflows (default: all unfinished calls).")
    private List<String> ids = new ArrayList<>();

    @Mixin
    private DurableCommand.Filter filter = new DurableCommand.Filter();

    interface Receiver {
        void accept(String export) throws InterruptedException;
    }

    boolean isGiven() {
        return !ids.isEmpty() || filter.isGiven();
    }

    /// Exports one call after the other, and goes on after one that is refused.
    ///
    /// @return the ids of those that were refused
    List<String> export(DurableOperator operator, PrintWriter err, Receiver receiver) throws InterruptedException {
        if (!ids.isEmpty() && filter.isGiven()) {
            throw new IllegalArgumentException("--function and --prefix select calls in place of ids; give only one");
        }
        List<String> selected = ids.isEmpty() ? unfinished(operator) : ids;
        if (selected.isEmpty()) {
            err.println("hypha: there are no unfinished calls" + (filter.isGiven() ? " that match" : ""));
        }
        List<String> refused = new ArrayList<>();
        CallProgress progress = new CallProgress(err, " of " + selected.size());
        for (String id : selected) {
            try {
                receiver.accept(operator.export(id));
            } catch (DurableException e) {
                if (e.kind() == DurableException.Kind.UNAVAILABLE || e.kind() == DurableException.Kind.UNUSABLE) {
                    throw e;
                } else if (e.kind() != DurableException.Kind.NOT_FOUND || !ids.isEmpty()) { // else deleted meanwhile
                    err.println(DisplayText.line("hypha: '" + id + "' is left out: " + e.getMessage()));
                    refused.add(id);
                }
            }
            progress.advance();
        }
        return refused;
    }

    private List<String> unfinished(DurableOperator operator) {
        CallQuery query = filter.query()
                .in(Stream.of(CallState.values()).filter(it -> !it.hasEnded()).toArray(CallState[]::new));
        return DurableCommand.calls(operator, query, Integer.MAX_VALUE).reversed().stream()
                .map(CallStatus::id)
                .toList();
    }
}
