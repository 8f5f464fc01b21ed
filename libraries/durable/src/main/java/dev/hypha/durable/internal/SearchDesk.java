package dev.hypha.durable.internal;

import dev.hypha.Failure;
import dev.hypha.ThrowableData;
import dev.hypha.durable.CallSearch;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.internal.data.Errors;
import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.data.StoredFailure;
import dev.hypha.durable.internal.store.CallRow;
import dev.hypha.durable.internal.store.Searches;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the calls of a [CallSearch] that the askers of one request may see.
record SearchDesk(Desk desk, Inspector inspector) {
    private static final int ROWS_MAX = 1_000;

    /// How often a page reads on past calls that are hidden or have another failure. Then it ends early, with a cursor.
    private static final int FURTHER_READS_MAX = 10;

    record Found(List<CallRow> rows, Optional<String> next) {}

    SearchDesk(Desk desk) {
        this(desk, new Inspector(desk));
    }

    DurableOperator.Page page(CallSearch search) {
        Found found = find(search);
        return new DurableOperator.Page(
                found.rows().stream().map(inspector::statusOf).toList(), found.next());
    }

    Found find(CallSearch search) {
        boolean isPossible = Names.isStorable(
                search.query().idPrefix() + search.query().function().orElse(""));
        Found found = isPossible ? read(search) : new Found(List.of(), Optional.empty());
        if (found.rows().isEmpty()) {
            desk.rights().require(Actions.listCalls(search.query().function()));
        }
        return found;
    }

    private Found read(CallSearch search) {
        Optional<Long> parent = search.parent().map(id -> inspector.visible(id).seq());
        int size = search.query().size();
        Optional<String> cursor = search.query().cursor();
        List<CallRow> seen = new ArrayList<>();
        for (int reads = 0; reads <= FURTHER_READS_MAX; reads++) {
            int wanted = reads == 0 ? size + 1 : ROWS_MAX;
            List<CallRow> rows = rows(search, parent, cursor, wanted);
            rows.stream()
                    .filter(row -> inspector.maySee(row) && hasFailure(row, search.failure()))
                    .limit(size + 1L - seen.size())
                    .forEach(seen::add);
            if (seen.size() > size) {
                return new Found(seen.subList(0, size), Optional.of(cursorOf(seen.get(size - 1), search)));
            } else if (rows.size() < wanted) {
                return new Found(seen, Optional.empty());
            }
            cursor = Optional.of(cursorOf(rows.getLast(), search));
        }
        return new Found(seen, cursor);
    }

    private List<CallRow> rows(CallSearch search, Optional<Long> parent, Optional<String> cursor, int most) {
        Searches searches = desk.store().searches();
        if (cursor.filter(it -> !it.matches(parent.isPresent() ? "\\d-\\d{1,18}" : "\\d{1,18}"))
                .isPresent()) {
            throw Errors.badCursor(cursor.orElseThrow());
        } else if (parent.isEmpty()) {
            return searches.calls(search, cursor.map(Long::parseLong).orElse(Long.MAX_VALUE), most);
        }
        Searches.Position after = cursor.map(
                        it -> new Searches.Position(it.charAt(0) - '0', Long.parseLong(it.substring(2))))
                .orElse(Searches.Position.START);
        return searches.steps(search, parent.get(), after, most);
    }

    private static String cursorOf(CallRow row, CallSearch search) {
        return (search.parent().isPresent() ? Searches.Position.ofStep(row).group() + "-" : "") + row.seq();
    }

    private static boolean hasFailure(CallRow row, String part) {
        String wanted = part.toLowerCase(Locale.ROOT);
        return part.isEmpty()
                || Stream.concat(
                                row.waiting().filter(_ -> row.isBlocked()).stream(),
                                row.failure().map(StoredFailure::read).map(SearchDesk::textOf).stream())
                        .anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(wanted));
    }

    private static String textOf(Failure failure) {
        StringBuilder text = new StringBuilder(failure.code() + " " + failure.message());
        Optional<ThrowableData> next =
                failure instanceof Failure.Threw threw ? Optional.of(threw.thrown()) : Optional.empty();
        for (; next.isPresent(); next = next.get().cause()) {
            text.append('\n')
                    .append(next.get().type())
                    .append(": ")
                    .append(next.get().message());
        }
        return text.toString();
    }
}
