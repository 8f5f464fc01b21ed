package dev.hypha.durable;

import java.time.Instant;
import java.util.Optional;

/// A [CallQuery] that can also ask for a failure, a time, blocked workflows and steps.
///
/// ```java
/// CallSearch timeouts = CallSearch.of(CallQuery.ALL.in(CallState.FAILED)).failedWith("SocketTimeoutException");
/// ```
///
/// The time of a call is its end, or its submission if it has not ended.
///
/// @param query the states, the function, the ids and the page
/// @param failure a part of the code or the message with which the call or its last attempt has failed, of a cause of
///     that failure, or of the reason why it is blocked, in any letter case; empty for all calls
/// @param since the earliest time, inclusive
/// @param until the latest time, exclusive
/// @param parent the id of the call whose steps are wanted
/// @param steps whether steps are listed beside other calls
/// @param blocked whether only workflows are wanted that wait for other code or for a corrected signal
public record CallSearch(
        CallQuery query,
        String failure,
        Optional<Instant> since,
        Optional<Instant> until,
        Optional<String> parent,
        boolean steps,
        boolean blocked) {

    /// Searches for just the calls of a query.
    ///
    /// @param query the query
    /// @return the search
    public static CallSearch of(CallQuery query) {
        return new CallSearch(query, "", Optional.empty(), Optional.empty(), Optional.empty(), false, false);
    }

    /// The same search with another query, such as for a later page.
    ///
    /// @param other the query
    /// @return the new search
    public CallSearch with(CallQuery other) {
        return new CallSearch(other, failure, since, until, parent, steps, blocked);
    }

    /// The same search for calls whose failure contains a string.
    ///
    /// @param part plain text, not a pattern
    /// @return the new search
    public CallSearch failedWith(String part) {
        return new CallSearch(query, part, since, until, parent, steps, blocked);
    }

    /// The same search for calls from a time on.
    ///
    /// @param time inclusive
    /// @return the new search
    public CallSearch since(Instant time) {
        return new CallSearch(query, failure, Optional.of(time), until, parent, steps, blocked);
    }

    /// The same search for calls before a time.
    ///
    /// @param time exclusive
    /// @return the new search
    public CallSearch until(Instant time) {
        return new CallSearch(query, failure, since, Optional.of(time), parent, steps, blocked);
    }

    /// The same search among the steps of one call. Unfinished steps come first, beginning with those of which an
    /// attempt has failed. Failed steps follow, and then the others. Each group is in the order of submission.
    ///
    /// @param id the call
    /// @return the new search
    public CallSearch stepsOf(String id) {
        return new CallSearch(query, failure, since, until, Optional.of(id), steps, blocked);
    }

    /// The same search among calls and steps.
    ///
    /// @return the new search
    public CallSearch withSteps() {
        return new CallSearch(query, failure, since, until, parent, true, blocked);
    }

    /// The same search for blocked workflows.
    ///
    /// @return the new search
    public CallSearch onlyBlocked() {
        return new CallSearch(query, failure, since, until, parent, steps, true);
    }
}
