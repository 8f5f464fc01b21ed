package dev.hypha.cli.internal.run.hosts;

import dev.hypha.cli.internal.run.report.Messages;
import java.time.Duration;
import java.util.Locale;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;

/// Says how far the uploads to all hosts are, if they take long. Thread safe.
final class UploadProgress {
    private static final Duration PERIOD = Duration.ofSeconds(3);

    private final Messages messages;
    private final LongSupplier nanos;
    private int open;
    private long total;
    private long sent;
    private long saidAt;

    UploadProgress(Messages messages, LongSupplier nanos) {
        this.messages = messages;
        this.nanos = nanos;
    }

    /// The files of one host. It takes the length of each piece.
    final class Upload implements IntConsumer, AutoCloseable {
        private long left;

        private Upload(long bytes) {
            left = bytes;
        }

        @Override
        public void accept(int bytes) {
            synchronized (UploadProgress.this) {
                left -= bytes;
                sent += bytes;
                sayIfDue();
            }
        }

        @Override
        public void close() {
            synchronized (UploadProgress.this) {
                total -= left;
                open--;
            }
        }
    }

    synchronized Upload begin(long bytes) {
        if (open++ == 0) {
            total = 0;
            sent = 0;
            saidAt = nanos.getAsLong();
        }
        total += bytes;
        return new Upload(bytes);
    }

    private void sayIfDue() {
        if (nanos.getAsLong() - saidAt >= PERIOD.toNanos()) {
            saidAt = nanos.getAsLong();
            messages.say(String.format(
                    Locale.ROOT,
                    "sent %.1f of %.1f MB; %s to go",
                    sent / 1e6,
                    total / 1e6,
                    Messages.count(open, "host")));
        }
    }
}
