package dev.hypha.durable.internal;

import dev.hypha.durable.CallSearch;
import dev.hypha.durable.CallState;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator.Candidate;
import dev.hypha.durable.DurableOperator.Order;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Mark;
import dev.hypha.durable.internal.data.Ownership;
import dev.hypha.durable.internal.store.CallRow;
import dev.hypha.security.internal.rights.Action;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Answers the requests of [Selections], each about one batch of calls.
record SelectionDesk(Desk desk, Inspector inspector) {
    static final int MARKS_MAX = 1_000;

    /// Far less than a client waits for an answer.
    private static final long WORK_NANOS = Duration.ofSeconds(2).toNanos();

    /// @param allowed whether the askers may give the order
    record Marked(Mark mark, Candidate call, boolean allowed) {}

    record Batch(List<Marked> calls, Optional<String> next) {}

    /// What an order has done to its first marks.
    ///
    /// @param handled how many those are
    record Done(int handled, List<String> changed, Map<String, String> refused) {}

    SelectionDesk(Desk desk) {
        this(desk, new Inspector(desk));
    }

    /// @param order empty to count calls
    Batch select(CallSearch search, Optional<Order> order) {
        SearchDesk.Found found = new SearchDesk(desk, inspector).find(search);
        Map<Ownership, Boolean> allowed = new HashMap<>();
        return new Batch(
                found.rows().stream()
                        .filter(row -> order.isEmpty() || canChange(order.get(), row))
                        .map(row -> marked(
                                row,
                                order.isPresent()
                                        && allowed.computeIfAbsent(
                                                row.ownership(),
                                                _ -> desk.rights().allow(actionOf(order.get(), row)))))
                        .toList(),
                found.next());
    }

    private static boolean canChange(Order order, CallRow row) {
        boolean isFailedStep = row.state() == CallState.FAILED && row.parent().isPresent();
        return switch (order) {
            case RETRY, FORCE_RETRY -> row.state().hasEnded() || row.isBlocked();
            case CANCEL -> !isFailedStep && !row.cancelled();
            case FORCE_CANCEL -> !isFailedStep;
        };
    }

    /// Names those of some calls that are unchanged. Their rights are checked with the order.
    Batch name(List<Mark> marks) {
        Map<Mark, CallRow> rows = unchanged(marks);
        return new Batch(
                marks.stream()
                        .flatMap(mark -> Optional.ofNullable(rows.get(mark)).stream())
                        .map(row -> marked(row, true))
                        .toList(),
                Optional.empty());
    }

    Done give(Order order, List<Mark> marks) {
        Map<Mark, CallRow> rows = unchanged(marks);
        List<String> changed = new ArrayList<>();
        Map<String, String> refused = new HashMap<>();
        long began = System.nanoTime();
        int handled = 0;
        try {
            while (handled < marks.size() && (handled == 0 || System.nanoTime() - began < WORK_NANOS)) {
                Optional.ofNullable(rows.get(marks.get(handled++))).ifPresent(row -> {
                    try {
                        if (give(order, row)) {
                            changed.add(row.id());
                        }
                    } catch (DurableException e) {
                        if (Errors.isOfStore(e)) {
                            throw e;
                        }
                        refused.put(row.id(), String.valueOf(e.getMessage()));
                    }
                });
            }
        } finally {
            desk.wakeAll();
        }
        return new Done(handled, changed, refused);
    }

    private boolean give(Order order, CallRow row) {
        desk.rights().require(actionOf(order, row));
        boolean changed = desk.store().markedOrders().give(order, row.mark(), row.id());
        if (changed && !order.retries()) {
            desk.transaction()
                    .afterCommit()
                    .accept(() -> desk.service().watches().ended(row.seq()));
        }
        return changed;
    }

    /// A call that the askers may not see counts as deleted, because anyone can make up a mark.
    private Map<Mark, CallRow> unchanged(List<Mark> marks) {
        if (marks.size() > MARKS_MAX) {
            throw Errors.badValue("one request names at most " + MARKS_MAX + " calls, was " + marks.size());
        }
        Set<Mark> wanted = Set.copyOf(marks);
        return desk.store().searches().numbered(marks.stream().map(Mark::seq).toList()).stream()
                .filter(row -> wanted.contains(row.mark()) && inspector.maySee(row))
                .collect(Collectors.toMap(CallRow::mark, row -> row));
    }

    private static Action actionOf(Order order, CallRow row) {
        return order.retries()
                ? Actions.retry(Desk.subject(row), order == Order.FORCE_RETRY)
                : Actions.cancel(Desk.subject(row), order == Order.FORCE_CANCEL);
    }

    private static Marked marked(CallRow row, boolean allowed) {
        Ownership ownership = row.ownership();
        return new Marked(
                row.mark(),
                new Candidate(row.id(), ownership.function(), ownership.owner().name(), ownership.workflow()),
                allowed);
    }
}
