package dev.hypha.security.internal;

import dev.hypha.spi.internal.NodeLog;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Logs a limited number of refusals a minute, and then the number of those that it left out. Each caller has a
/// limit of its own, so that one cannot hide the others. Thread safe.
public final class RefusalLog {
    /// The logger of all refusals and changes.
    public static final String LOGGER = "dev.hypha.audit";

    /// A caller can name any others in its chain.
    private static final int CALLERS_MAX = 50;

    private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final int linesMax;
    private final LongSupplier nanoTime;
    private final Consumer<String> lines;
    private final Map<String, Integer> written = new HashMap<>();
    private long periodSince;
    private long omitted;

    /// Creates a log.
    ///
    /// @param linesMax for each caller and minute
    public RefusalLog(int linesMax, LongSupplier nanoTime, Consumer<String> lines) {
        this.linesMax = linesMax;
        this.nanoTime = nanoTime;
        this.lines = lines;
        this.periodSince = nanoTime.getAsLong();
    }

    /// Logs a refusal, unless its caller has had too many.
    public synchronized void refused(String caller, String line) {
        long now = nanoTime.getAsLong();
        if (now - periodSince >= PERIOD_NANOS) {
            if (omitted > 0) {
                lines.accept("HYP-AUTH-001 " + omitted + " more refusals were not logged, to keep the log short");
            }
            periodSince = now;
            written.clear();
            omitted = 0;
        }
        int before = written.getOrDefault(caller, 0);
        if (before >= linesMax || (before == 0 && written.size() >= CALLERS_MAX)) {
            omitted++;
            return;
        }
        written.put(caller, before + 1);
        lines.accept("HYP-AUTH-001 " + NodeLog.oneLine(line));
    }
}
