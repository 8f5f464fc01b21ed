package dev.hypha.text.internal;

import java.util.Map;
import java.util.Optional;

/// The options of a table that concern the choice of its files.
///
/// @param prunes whether partitions that a query does not need stay unread; empty if the user has not said
/// @param checksLogs whether a log of Delta, Iceberg, Hudi or Spark gives a note or a refusal
public record FileOptions(Optional<Boolean> prunes, boolean checksLogs) {
    public static final String PRUNE = "prune";
    public static final String TABLE_LOG = "table-log";

    /// Reads them.
    ///
    /// @throws IllegalArgumentException with the option that is wrong
    public static FileOptions of(Map<String, String> given) {
        return new FileOptions(
                Optional.of(Choices.choice(given, PRUNE, "no", "yes", "false", "true") % 2 == 1)
                        .filter(_ -> given.containsKey(PRUNE)),
                Choices.choice(given, TABLE_LOG, "check", "ignore") == 0);
    }
}
