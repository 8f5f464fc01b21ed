package dev.hypha.durable.internal;

import dev.hypha.durable.CallQuery;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.store.CallRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Lists the calls that the askers of one request may see.
record Listing(Desk desk, Inspector inspector) {
    private static final int ROWS_MAX = 1_000;

    /// How often a page reads on past the calls of others. Then it ends early, with a cursor.
    private static final int FURTHER_READS_MAX = 10;

    Listing(Desk desk) {
        this(desk, new Inspector(desk));
    }

    DurableOperator.Page page(CallQuery query) {
        List<CallRow> seen = new ArrayList<>();
        Optional<Long> next =
                Names.isStorable(query.idPrefix() + query.function().orElse("")) ? read(query, seen) : Optional.empty();
        if (seen.isEmpty()) {
            desk.rights().require(Actions.listCalls(query.function()));
        }
        return new DurableOperator.Page(
                seen.stream()
                        .limit(query.size())
                        .filter(row ->
                                query.states().isEmpty() || query.states().contains(row.state()))
                        .map(inspector::statusOf)
                        .toList(),
                next.map(String::valueOf));
    }

    /// Adds rows until there are more than the page has, and returns the number before which the next page begins.
    private Optional<Long> read(CallQuery query, List<CallRow> seen) {
        long before = before(query);
        for (int reads = 0; reads <= FURTHER_READS_MAX; reads++) {
            int wanted = reads == 0 ? query.size() + 1 : ROWS_MAX;
            List<CallRow> rows = desk.store().queries().list(query, before, wanted);
            rows.stream().filter(inspector::maySee).forEach(seen::add);
            if (seen.size() > query.size()) {
                return Optional.of(seen.get(query.size() - 1).seq());
            } else if (rows.size() < wanted) {
                return Optional.empty();
            }
            before = rows.getLast().seq();
        }
        return Optional.of(before);
    }

    private static long before(CallQuery query) {
        try {
            return query.cursor().map(Long::parseLong).orElse(Long.MAX_VALUE);
        } catch (NumberFormatException e) {
            throw Errors.badCursor(query.cursor().orElseThrow());
        }
    }

    Map<String, String> owners(List<String> ids) {
        if (ids.size() > Request.ReadOwners.IDS_MAX) {
            throw Errors.badValue("one request reads the owners of at most " + Request.ReadOwners.IDS_MAX
                    + " calls, was " + ids.size());
        }
        Map<String, String> owners = new TreeMap<>();
        desk.store()
                .owners()
                .of(ids.stream().filter(Names::isStorable).toList())
                .forEach((id, ownership) -> {
                    if (inspector.maySee(ownership)) {
                        ownership.owner().name().ifPresent(name -> owners.put(id, name));
                    }
                });
        return owners;
    }
}
