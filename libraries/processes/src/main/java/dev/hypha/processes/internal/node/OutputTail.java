package dev.hypha.processes.internal.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.core.internal.children.Uninterrupted;
import dev.hypha.core.internal.support.TimeLimit;
import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.internal.NodeLog;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.regex.Pattern;
import org.slf4j.Logger;

/// Reads the standard streams of a child, which would otherwise block it. It logs a bounded part, and keeps the end for
/// the message of a death. Thread safe.
final class OutputTail {
    private static final Logger LOG = NodeLog.of(OutputTail.class);
    private static final int KEPT_CHARS = 2_000;
    private static final int LOGGED_BYTES_PER_MINUTE = 32 << 10;

    /// The JVM's summary of a crash, which names a file that is deleted and a place to report bugs of Java.
    private static final Pattern CRASH_SUMMARY =
            Pattern.compile("(?s)(#\\s+)?(# A fatal error has been detected|Aborting due to java).*");

    private final String name;
    private final Thread reader;
    private final StringBuilder kept = new StringBuilder();
    private TimeLimit minute = TimeLimit.of(Duration.ZERO);
    private long bytesInMinute;
    private boolean hasCrashed;

    private OutputTail(Process process, String className) {
        name = className + " (process " + process.pid() + ")";
        // A read of a pipe would hold the carrier of a virtual thread.
        reader = Thread.ofPlatform()
                .daemon()
                .inheritInheritableThreadLocals(false)
                .name("hypha-child-" + process.pid())
                .unstarted(() -> read(process));
    }

    static OutputTail of(Process process, String className) {
        OutputTail tail = new OutputTail(process, className);
        tail.reader.start();
        return tail;
    }

    private void read(Process process) {
        byte[] piece = new byte[64 << 10];
        try (InputStream in = process.getInputStream()) {
            for (int count = in.read(piece); count >= 0; count = in.read(piece)) {
                if (!hasCrashed) {
                    accept(piece, count);
                }
            }
        } catch (IOException e) {
            // The child has ended.
        }
        endMinute();
    }

    private void accept(byte[] piece, int count) {
        String text = new String(piece, 0, count, UTF_8);
        hasCrashed = text.contains("# A fatal error has") || text.contains("Aborting due to java");
        String own = hasCrashed ? CRASH_SUMMARY.matcher(text).replaceFirst("") : text;
        keep(own);
        if (minute.isOver()) {
            endMinute();
        }
        String logged = own.substring(0, Math.clamp(LOGGED_BYTES_PER_MINUTE - bytesInMinute, 0, own.length()))
                .strip();
        bytesInMinute += count;
        if (!logged.isEmpty() && !logged.equals("#")) {
            LOG.info("{}: {}", name, logged);
        }
    }

    private void endMinute() {
        if (bytesInMinute > LOGGED_BYTES_PER_MINUTE) {
            LOG.info("{}: {} of output are left out", name, MemorySizes.text(bytesInMinute - LOGGED_BYTES_PER_MINUTE));
        }
        minute = TimeLimit.of(Duration.ofMinutes(1));
        bytesInMinute = 0;
    }

    synchronized void keep(String text) {
        kept.append(text, Math.max(0, text.length() - KEPT_CHARS), text.length());
        kept.delete(0, Math.max(0, kept.length() - KEPT_CHARS));
    }

    synchronized void clear() {
        kept.setLength(0);
    }

    synchronized String text() {
        return kept.toString().replaceFirst("#\\s*\\z", "").strip();
    }

    void awaitEnd() {
        Uninterrupted.await(Duration.ofMillis(500), reader::join);
    }
}
