package dev.hypha.durable.console;

import dev.hypha.console.spi.Finding;
import dev.hypha.durable.CallQuery;
import dev.hypha.durable.CallSearch;
import dev.hypha.durable.CallState;
import dev.hypha.durable.CallStatus;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator;
import java.util.List;
import java.util.Optional;

/// Follows the workflows that the store has as blocked. One thread looks, and any may read.
final class BlockedCalls {
    private static final CallSearch SEARCH =
            CallSearch.of(CallQuery.ALL.first(1)).onlyBlocked().withSteps();

    /// A look reads all unfinished calls. For each so many of them, one turn is left out.
    private static final long CALLS_PER_TURN = 50_000;

    private static final long TURNS_LEFT_OUT_MAX = 20;

    private final DurableOperator operator;
    private long turnsToLeaveOut;
    private boolean foundSome;
    private volatile Optional<Found> found = Optional.empty();

    private record Found(long count, CallStatus example) {}

    BlockedCalls(DurableOperator operator) {
        this.operator = operator;
    }

    void look(DurableOperator.Counts counts) {
        if (turnsToLeaveOut-- > 0) {
            return;
        }
        long resting = counts.calls().getOrDefault(CallState.WAITING, 0L)
                + counts.calls().getOrDefault(CallState.QUEUED, 0L);
        turnsToLeaveOut = Math.min(resting / CALLS_PER_TURN, TURNS_LEFT_OUT_MAX);
        Optional<Found> now = resting == 0 ? Optional.empty() : read();
        // A blocked workflow is tried again from time to time. A gap for that would restart the wait of its alert.
        if (now.isPresent() || !foundSome) {
            found = now;
        }
        foundSome = now.isPresent();
    }

    private Optional<Found> read() {
        try {
            return operator.search(SEARCH).calls().stream()
                    .findFirst()
                    .map(example -> new Found(Math.max(1, operator.count(SEARCH)), example));
        } catch (DurableException e) {
            if (!DurableRoutes.meansOlderWorkers(e)) {
                throw e;
            }
            return readFromReasons();
        }
    }

    /// Workers of an older release tell it only in words, and only the newest waiting calls are read.
    private Optional<Found> readFromReasons() {
        List<CallStatus> blocked = operator
                .list(CallQuery.ALL.in(CallState.WAITING).first(1_000))
                .calls()
                .stream()
                .filter(call -> call.reason().startsWith("it is blocked: "))
                .toList();
        return blocked.stream().findFirst().map(example -> new Found(blocked.size(), example));
    }

    long count() {
        return found.map(Found::count).orElse(0L);
    }

    Optional<Finding> finding() {
        return found.map(it -> new Finding(
                Finding.Severity.FAILING,
                Finding.text(it.count(), "workflow") + (it.count() == 1 ? " is blocked" : " are blocked"),
                (it.count() == 1 ? "'" : "The latest is '") + it.example().id() + "' of "
                        + it.example().function() + ": " + it.example().reason() + ".",
                "durable?blocked=true&steps=true"));
    }
}
