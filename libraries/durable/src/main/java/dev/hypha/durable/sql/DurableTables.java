package dev.hypha.durable.sql;

import dev.hypha.durable.CallQuery;
import dev.hypha.durable.CallState;
import dev.hypha.durable.CallStatus;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableOperator;
import dev.hypha.security.Access;
import dev.hypha.security.Permission;
import dev.hypha.sql.spi.ClusterScan;
import dev.hypha.sql.spi.Table;
import dev.hypha.sql.spi.TableProvider;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The tables `durable_calls` and `schedules`. They have no arguments and no results.
public final class DurableTables implements TableProvider {

    private static final int PAGE = 1_000;

    record CallRow(
            String id,
            String function,
            CallState state,
            String reason,
            int attempt,
            Instant submittedAt,
            Instant dueAt,
            Optional<Instant> endedAt,
            Optional<String> node,
            Optional<String> parent,
            Optional<String> limitName,
            Optional<String> limitKey,
            Optional<String> owner) {}

    record ScheduleRow(
            String name,
            String expression,
            String zone,
            String function,
            Instant nextAt,
            Optional<String> lastId,
            Optional<Instant> pausedAt,
            Optional<String> owner) {}

    /// For [java.util.ServiceLoader].
    public DurableTables() {}

    @Override
    public List<Table<?>> tables() {
        return List.of(
                Table.of("durable_calls", "The stored calls.", CallRow.class, DurableTables::readCalls),
                Table.of(
                        "schedules",
                        "The schedules of durable calls.",
                        ScheduleRow.class,
                        DurableTables::readSchedules));
    }

    private static void readSchedules(ClusterScan scan, Consumer<ScheduleRow> rows) {
        operator(scan)
                .scheduleStatuses()
                .forEach(it -> rows.accept(new ScheduleRow(
                        it.name(),
                        it.expression(),
                        it.zone(),
                        it.function(),
                        it.next(),
                        it.lastId(),
                        it.pausedSince(),
                        it.owner())));
    }

    private static DurableOperator operator(ClusterScan scan) {
        scan.require(Permission.READ_STATE, Access.SOME_FUNCTION);
        DurableOperator own = Durable.of(scan.runtime()).operator();
        return scan.users().stream()
                .findFirst()
                .map(user -> own.onBehalfOf(user.identity()))
                .orElse(own);
    }

    private static void readCalls(ClusterScan scan, Consumer<CallRow> rows) throws InterruptedException {
        DurableOperator operator = operator(scan);
        Set<CallState> states = Stream.of(CallState.values())
                .filter(state -> scan.values("state")
                        .map(names -> names.contains(state.name()))
                        .orElse(false))
                .collect(Collectors.toSet());
        Optional<String> function = only(scan, "function");
        Optional<String> cursor = Optional.empty();
        do {
            scan.requireTime();
            DurableOperator.Page page = operator.list(
                    new CallQuery(states, function, only(scan, "id").orElse(""), cursor, PAGE));
            Map<String, String> owners =
                    operator.owners(page.calls().stream().map(CallStatus::id).toList());
            page.calls()
                    .forEach(it -> rows.accept(new CallRow(
                            it.id(),
                            it.function(),
                            it.state(),
                            it.reason(),
                            it.attempt(),
                            it.submitted(),
                            it.due(),
                            it.ended(),
                            it.node(),
                            it.parent(),
                            it.limit(),
                            it.key(),
                            Optional.ofNullable(owners.get(it.id())))));
            cursor = page.next();
        } while (cursor.isPresent());
    }

    private static Optional<String> only(ClusterScan scan, String column) {
        return scan.values(column).filter(values -> values.size() == 1).map(List::getFirst);
    }
}
