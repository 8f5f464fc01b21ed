package dev.hypha.security.internal.rights;

import dev.hypha.security.Identity;
import dev.hypha.security.internal.RefusalLog;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.spi.internal.OnceLog;
import java.util.List;
import org.slf4j.Logger;

/// Writes the record of requests: who has asked for what, and the answer.
final class AuditLog {
    private static final Logger LOG = NodeLog.named(RefusalLog.LOGGER);

    /// More than people cause, and fewer than a program that retries in a loop.
    private static final int REFUSALS_PER_MINUTE = 200;

    private final RefusalLog refusals = new RefusalLog(REFUSALS_PER_MINUTE, System::nanoTime, LOG::warn);
    private final OnceLog warnings = new OnceLog(Gate.class);

    void allowed(List<Identity> callers, Action action) {
        if (action.kind() == Action.Kind.CHANGE) {
            LOG.info("{}: allowed", request(callers, action));
        } else if (LOG.isDebugEnabled()) {
            LOG.debug("{}: allowed", request(callers, action));
        }
    }

    void passedOn(List<Identity> callers, Action action) {
        LOG.info("{}: decided by the rights of the console alone", request(callers, action));
    }

    void refused(List<Identity> callers, Action action, Denial denial) {
        refusals.refused(denial.access().caller().uri(), request(callers, action) + ": refused; " + denial.message());
    }

    void wouldRefuse(List<Identity> callers, Action action, Denial denial) {
        refusals.refused(
                denial.access().caller().uri(),
                request(callers, action) + ": would be refused without the audit mode; " + denial.message());
    }

    /// Warns, once for each missing rule, of what only the lack of a version allows.
    void warn(Denial denial) {
        warnings.warn(
                denial.rule(),
                NodeLog.oneLine("HYP-AUTH-009 a policy with 'version: 2' would refuse this: " + denial.message()
                        + (denial.isByRule()
                                ? ". Without a version, that rule does not concern this request; add the version if it should"
                                : ". If it is meant, add the rule " + denial.rule())));
    }

    private static String request(List<Identity> callers, Action action) {
        Owner owner = action.owner();
        return NodeLog.oneLine(new Owner(callers).name()
                + " asks to " + action.verb() + " " + action.object()
                + (owner.includes(callers.getFirst()) ? "" : " of " + owner.name()));
    }
}
