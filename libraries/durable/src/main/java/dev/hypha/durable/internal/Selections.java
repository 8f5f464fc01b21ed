package dev.hypha.durable.internal;

import dev.hypha.durable.CallQuery;
import dev.hypha.durable.CallSearch;
import dev.hypha.durable.CallState;
import dev.hypha.durable.DurableOperator.Applied;
import dev.hypha.durable.DurableOperator.Candidate;
import dev.hypha.durable.DurableOperator.Order;
import dev.hypha.durable.DurableOperator.Selection;
import dev.hypha.durable.internal.data.Mark;
import dev.hypha.durable.internal.data.SelectionToken;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Selects many calls and gives them an order, in batches that a [SelectionDesk] answers.
record Selections(Requester requester) {
    private static final String FEATURE = "an order for all calls of a filter";

    long count(CallSearch search) {
        return calls(search, Optional.empty()).count();
    }

    Selection select(CallSearch search, Order order, int most, Predicate<Candidate> allowed) {
        if (most < 1) {
            throw new IllegalArgumentException("a selection has room for at least 1 call, was " + most);
        }
        CallState[] states = Stream.of(CallState.values())
                .filter(state -> search.query().states().isEmpty()
                        || search.query().states().contains(state))
                .filter(state -> isOpenTo(order, state, search.blocked()))
                .toArray(CallState[]::new);
        List<Mark> marks = new ArrayList<>();
        List<Candidate> forbidden = new ArrayList<>();
        Set<Long> seen = new HashSet<>(); // a step that ends meanwhile comes again on a later page
        boolean more = false;
        Iterator<SelectionDesk.Marked> found = states.length == 0
                ? Collections.emptyIterator()
                : calls(search.with(search.query().in(states)), Optional.of(order))
                        .filter(each -> seen.add(each.mark().seq()))
                        .iterator();
        while (!more && found.hasNext()) {
            SelectionDesk.Marked each = found.next();
            if (!each.allowed() || !allowed.test(each.call())) {
                forbidden.add(each.call());
            } else if (marks.size() < most) {
                marks.add(each.mark());
            } else {
                more = true;
            }
        }
        marks.sort(Comparator.comparingLong(Mark::seq));
        return new Selection(marks.size(), SelectionToken.write(order, marks), forbidden, more);
    }

    private static boolean isOpenTo(Order order, CallState state, boolean blocked) {
        return switch (state) {
            case SUCCEEDED -> false;
            case FAILED -> true;
            case CANCELLED -> order.retries();
            case DELAYED, QUEUED, RUNNING, WAITING -> blocked || !order.retries();
        };
    }

    /// Reads each batch when it is needed.
    private Stream<SelectionDesk.Marked> calls(CallSearch search, Optional<Order> order) {
        CallQuery query = search.query().first(SelectionDesk.MARKS_MAX);
        return Stream.iterate(
                        Optional.of(batch(search.with(query), order)),
                        Optional::isPresent,
                        last -> last.flatMap(SelectionDesk.Batch::next)
                                .map(next -> batch(search.with(query.after(next)), order)))
                .flatMap(batch -> batch.orElseThrow().calls().stream());
    }

    private SelectionDesk.Batch batch(CallSearch search, Optional<Order> order) {
        return requester.askNewer(FEATURE, new Request.Select(search, order), SelectionDesk.Batch.class);
    }

    Applied apply(Order order, String token, Predicate<Candidate> allowed) {
        List<Mark> marks = SelectionToken.read(order, token);
        List<String> changed = new ArrayList<>();
        Map<String, String> refused = new LinkedHashMap<>();
        for (int at = 0; at < marks.size(); at += SelectionDesk.MARKS_MAX) {
            var naming =
                    new Request.NameSelected(marks.subList(at, Math.min(marks.size(), at + SelectionDesk.MARKS_MAX)));
            List<Mark> open = new ArrayList<>();
            for (SelectionDesk.Marked each : requester
                    .askNewer(FEATURE, naming, SelectionDesk.Batch.class)
                    .calls()) {
                String id = each.call().id();
                if (allowed.test(each.call())) {
                    open.add(each.mark());
                } else {
                    refused.put(id, "HYP-AUTH-001 the order is not allowed for '" + id + "'");
                }
            }
            for (int handled = 0; handled < open.size(); ) {
                var request = new Request.ChangeSelected(order, open.subList(handled, open.size()));
                SelectionDesk.Done done = requester.askNewer(FEATURE, request, SelectionDesk.Done.class);
                changed.addAll(done.changed());
                refused.putAll(done.refused());
                handled += done.handled();
            }
        }
        return new Applied(changed, marks.size() - changed.size() - refused.size(), refused);
    }
}
