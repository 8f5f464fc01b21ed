package dev.hypha.alerts.replay;

import dev.hypha.text.TextFormat;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;

/// What a file alone may not show.
///
/// @param text its encoding, separator and decimal sign
/// @param zone that of times without one
/// @param dayFirst whether `01/02/2026` is in February; empty to find out from the file
/// @param timeColumn its name, or its number from 1; empty to find it
/// @param series the name or number of the only column to read or of one that names series, or the name of a series;
///     empty for all
public record ReadOptions(
        TextFormat text,
        ZoneId zone,
        Optional<Boolean> dayFirst,
        Optional<String> timeColumn,
        Optional<String> series) {
    /// Everything is found from the file, and times without a zone are UTC.
    public static final ReadOptions DEFAULT =
            new ReadOptions(TextFormat.OPEN, ZoneOffset.UTC, Optional.empty(), Optional.empty(), Optional.empty());
}
