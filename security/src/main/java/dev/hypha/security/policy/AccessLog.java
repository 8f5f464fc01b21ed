package dev.hypha.security.policy;

import dev.hypha.security.Access;
import dev.hypha.security.Authorizer.Decision;
import dev.hypha.security.Identity;
import dev.hypha.spi.internal.NodeLog;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/// Logs access that is denied, or would be denied in audit mode. It writes a limited number of lines a minute for
/// each caller, so that one cannot hide the others, and then the number of those that it left out.
final class AccessLog {
    static final int LINES_MAX = 20;

    /// A caller can name any others in its chain.
    private static final int CALLERS_MAX = 50;

    private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final Logger LOG = NodeLog.named("dev.hypha.audit");

    private final LongSupplier nanoTime;
    private final Consumer<String> lines;
    private long periodSince;
    private final Map<Identity, Integer> written = new HashMap<>();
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
            written.clear();
            omitted = 0;
        }
        int before = written.getOrDefault(access.caller(), 0);
        if (before >= LINES_MAX || (before == 0 && written.size() >= CALLERS_MAX)) {
            omitted++;
            return;
        }
        written.put(access.caller(), before + 1);
        lines.accept(NodeLog.oneLine("HYP-AUTH-001 " + access.caller()
                + (mode == PolicyAuthorizer.Mode.AUDIT ? " would not be allowed to " : " may not ")
                + access.wish() + " on node " + access.target().node() + ", " + decision.because()));
    }
}
