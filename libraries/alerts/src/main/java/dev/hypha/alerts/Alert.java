package dev.hypha.alerts;

import dev.hypha.console.spi.Finding;
import java.time.Instant;
import java.util.Optional;

/// One incident of a cluster, with all its symptoms. The record is flat, so it is also a row of a table.
///
/// @param id stays the same from its beginning to its end, also over a restart of the console
/// @param state whether it lasts
/// @param severity that of its worst symptom
/// @param rule the rule of its main symptom, such as `duration` or `node-down`
/// @param title the main symptom, in a few words
/// @param reason the evidence, in sentences
/// @param node the node that is affected; empty if it is not a single one
/// @param function the function that is affected, if the main symptom has one
/// @param actual the value of the main symptom when it was last seen; empty for plain findings
/// @param expected the value that was expected, or the threshold
/// @param unit of both values: `seconds`, `share` (from 0 to 1), `calls/s`, `tasks` or `ratio`
/// @param since when the first symptom began, which is before the alert was raised
/// @param until when the last symptom was last seen; empty while the alert is open
/// @param symptoms how many symptoms it has had
/// @param tasks the ids of a few tasks that ran when it was raised, separated by blanks
/// @param silencedBy the author of the silence that keeps it from being sent
public record Alert(
        String id,
        State state,
        Finding.Severity severity,
        String rule,
        String title,
        String reason,
        Optional<String> node,
        Optional<String> function,
        Optional<Double> actual,
        Optional<Double> expected,
        Optional<String> unit,
        Instant since,
        Optional<Instant> until,
        int symptoms,
        String tasks,
        Optional<String> silencedBy) {

    /// Whether an alert lasts.
    public enum State {
        /// It has a symptom, or had one a moment ago.
        OPEN,
        /// Its symptoms are gone, or were accepted as the new normal. It never opens again.
        ENDED
    }
}
