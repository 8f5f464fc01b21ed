package dev.hypha.stream.internal.files;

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
            log.accept(count < EACH_MINUTE ? sentence : sentence + " (further warnings of this minute are left out)");
        }
    }
}
