package dev.hypha.ledger.internal.member;

import dev.hypha.spi.internal.DeclaredFunction;
import dev.hypha.spi.internal.DeclaredFunction.Needs;
import dev.hypha.spi.internal.DeclaredMetric;
import dev.hypha.spi.internal.Library;
import java.util.List;

/// The metrics and the rights of ledgers.
public final class LedgerLibrary implements Library {
    static final String SECTION = "ledger";
    static final String STATUS = "dev.hypha.ledger.status";
    static final String READ = "dev.hypha.ledger.read";
    static final String WRITE = "dev.hypha.ledger.write";
    static final String GOVERN = "dev.hypha.ledger.govern";
    private static final String MEMBER = "hypha.ledger.member";

    static final DeclaredMetric SERVING = DeclaredMetric.gauge(
            "hypha.ledger.serving",
            "{member}",
            "1 if the member takes part and has news of more than two thirds of the weight.");
    static final DeclaredMetric ROUND =
            DeclaredMetric.gauge("hypha.ledger.round", "{round}", "The last round whose state is signed.");
    static final DeclaredMetric PROPOSALS =
            DeclaredMetric.gauge("hypha.ledger.proposals", "{proposal}", "Proposals that are open.");
    static final DeclaredMetric WAITING = DeclaredMetric.gauge(
            "hypha.ledger.waiting", "{command}", "Commands of this member without a signed answer.");
    static final DeclaredMetric WEIGHT = DeclaredMetric.gauge(
                    "hypha.ledger.weight", "{vote}", "The weight of each member.")
            .by(MEMBER);
    static final DeclaredMetric HEARD = DeclaredMetric.gauge(
                    "hypha.ledger.heard", "{member}", "1 for each member with news in the last ten seconds.")
            .by(MEMBER);
    static final DeclaredMetric APPLIED = DeclaredMetric.counter(
                    "hypha.ledger.commands", "{command}", "Commands of each member that were decided.")
            .by(MEMBER);
    static final DeclaredMetric IGNORED = DeclaredMetric.counter(
                    "hypha.ledger.ignored",
                    "{command}",
                    "Commands of each member that were unreadable, or over its share of a round.")
            .by(MEMBER);

    /// For [java.util.ServiceLoader].
    public LedgerLibrary() {}

    @Override
    public String section() {
        return SECTION;
    }

    @Override
    public List<DeclaredMetric> metrics() {
        return List.of(SERVING, ROUND, PROPOSALS, WAITING, WEIGHT, HEARD, APPLIED, IGNORED);
    }

    @Override
    public List<DeclaredFunction> functions() {
        return List.of(
                needing(STATUS, Needs.READ_STATE),
                needing(READ, Needs.CALL),
                needing(WRITE, Needs.CALL),
                needing(GOVERN, Needs.ADMINISTER));
    }

    private static DeclaredFunction needing(String name, Needs permission) {
        return DeclaredFunction.named(name).needing(permission).withoutSlot().unlisted();
    }
}
