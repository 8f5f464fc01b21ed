package dev.hypha.security.policy;

import dev.hypha.security.Access;
import dev.hypha.security.Authorizer.Decision;
import dev.hypha.security.internal.RefusalLog;
import dev.hypha.spi.internal.NodeLog;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Logs calls that are denied, or would be denied in audit mode.
final class AccessLog {
    static final int LINES_MAX = 20;

    private final RefusalLog log;

    /// @param nanoTime the clock
    /// @param lines receives each line
    AccessLog(LongSupplier nanoTime, Consumer<String> lines) {
        this.log = new RefusalLog(LINES_MAX, nanoTime, lines);
    }

    /// Writes to the node's log, as warnings.
    static AccessLog ofNode() {
        return new AccessLog(System::nanoTime, NodeLog.named(RefusalLog.LOGGER)::warn);
    }

    /// Reports access that is denied, or would be.
    void refused(Access access, Decision decision, PolicyAuthorizer.Mode mode) {
        log.refused(
                access.caller().uri(),
                access.caller()
                        + (mode == PolicyAuthorizer.Mode.AUDIT ? " would not be allowed to " : " may not ")
                        + access.wish() + " on node " + access.target().node() + ", " + decision.because());
    }
}
