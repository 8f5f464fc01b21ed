package dev.hypha.security.policy;

import dev.hypha.security.Access;
import dev.hypha.security.Authorizer.Decision;
import dev.hypha.spi.internal.NodeLog;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/// Logs access that is denied, or would be denied in audit mode. It writes a limited number of lines a minute, and
/// then the number of those that it left out.
final class AccessLog {
    static final int LINES_MAX = 20;
    private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final Logger LOG = NodeLog.of(PolicyAuthorizer.class);

    private final LongSupplier nanoTime;
    private final Consumer<String> lines;
    private long periodSince;
    private int written;
    private long omitted;

    /// @param nanoTime the clock
    /// @param lines receives each line
    AccessLog(LongSupplier nanoTime, Consumer<String> lines) {
        this.nanoTime = nanoTime;
        this.lines = lines;
        this.periodSince = nanoTime.getAsLong();
    }

    /// Writes to the node's log, as warnings.
    static AccessLog ofNode() {
        return new AccessLog(System::nanoTime, LOG::warn);
    }

    /// Reports access that is denied, or would be.
    synchronized void refused(Access access, Decision decision, PolicyAuthorizer.Mode mode) {
        long now = nanoTime.getAsLong();
        if (now - periodSince >= PERIOD_NANOS) {
            if (omitted > 0) {
                lines.accept("HYP-AUTH-001 " + omitted + " more refusals were not logged, to keep the log short");
            }
            periodSince = now;
            written = 0;
            omitted = 0;
        }
        if (written >= LINES_MAX) {
            omitted++;
            return;
        }
        written++;
        lines.accept("HYP-AUTH-001 " + access.caller()
                + (mode == PolicyAuthorizer.Mode.AUDIT ? " would not be allowed to " : " may not ")
                + access.wish() + " on node " + access.target().node() + ", " + decision.because());
    }
}
