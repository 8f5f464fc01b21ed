package dev.hypha.stream.internal.files;

import dev.hypha.text.internal.TableLogs;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Passes on what a source could not know, but only a few sentences a minute: a folder may have many such files.
final class Warnings {
    private static final int EACH_MINUTE = 20;

    private final Consumer<String> log;
    private final LongSupplier millis;
    private long minute;
    private int count;

    Warnings(Consumer<String> log, LongSupplier millis) {
        this.log = log;
        this.millis = millis;
    }

    synchronized void warn(String sentence) {
        long now = Math.floorDiv(millis.getAsLong(), 60_000);
        count = now == minute ? count + 1 : 1;
        minute = now;
        if (count <= EACH_MINUTE) {
            String line = sentence.replaceAll("\\p{Cc}", "?");
            log.accept(count < EACH_MINUTE ? line : line + " (further warnings of this minute are left out)");
        }
    }

    /// Tables that remove rows have files of Parquet, at which a stream ends anyway, so any lines are not theirs.
    void warnOf(TableLogs logs) throws IOException {
        logs.find()
                .forEach(each -> warn(
                        each.removesRows()
                                ? each
                                        + "; export its rows as JSON Lines or CSV, or leave it out with the option 'pattern'"
                                : each.note()));
    }
}
