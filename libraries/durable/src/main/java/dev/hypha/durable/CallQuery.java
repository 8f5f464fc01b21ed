package dev.hypha.durable;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Selects a page of durable calls, the newest first. Steps are not listed: a [CallSearch] finds them.
///
/// ```java
/// CallQuery failed = CallQuery.ALL.in(CallState.FAILED).ofFunction("shop.Billing.bill");
/// ```
///
/// @param states the states to list; empty for all
/// @param function the name of the function
/// @param idPrefix how the ids begin; empty for all
/// @param cursor [DurableOperator.Page#next] of the previous page
/// @param size the most calls on the page, from 1 to 1,000
public record CallQuery(
        Set<CallState> states, Optional<String> function, String idPrefix, Optional<String> cursor, int size) {
    /// The newest 100 calls.
    public static final CallQuery ALL = new CallQuery(Set.of(), Optional.empty(), "", Optional.empty(), 100);

    /// Checks the size.
    public CallQuery {
        states = Set.copyOf(states);
        if (size < 1 || size > 1_000) {
            throw new IllegalArgumentException("a page has from 1 to 1000 calls, was " + size);
        }
    }

    /// The same query for calls in some states.
    ///
    /// @param some none for all
    /// @return the new query
    public CallQuery in(CallState... some) {
        return new CallQuery(Set.copyOf(List.of(some)), function, idPrefix, cursor, size);
    }

    /// The same query for one function.
    ///
    /// @param name its whole name
    /// @return the new query
    public CallQuery ofFunction(String name) {
        return new CallQuery(states, Optional.of(name), idPrefix, cursor, size);
    }

    /// The same query for ids that begin with a text.
    ///
    /// @param prefix plain text, not a pattern
    /// @return the new query
    public CallQuery startingWith(String prefix) {
        return new CallQuery(states, function, prefix, cursor, size);
    }

    /// The same query for a later page.
    ///
    /// @param next [DurableOperator.Page#next] of the previous page
    /// @return the new query
    public CallQuery after(String next) {
        return new CallQuery(states, function, idPrefix, Optional.of(next), size);
    }

    /// The same query with another size of the page.
    ///
    /// @param calls from 1 to 1,000
    /// @return the new query
    public CallQuery first(int calls) {
        return new CallQuery(states, function, idPrefix, cursor, calls);
    }
}
