package dev.hypha.ledger.host;

import dev.hypha.ledger.internal.member.MemberFunctionsCatalogue;
import dev.hypha.spi.Catalogue;

/// The functions by which programs reach their member, for runtimes that name their catalogues.
public final class LedgerCatalogue {
    private LedgerCatalogue() {}

    /// Returns them.
    ///
    /// @return for `ClusterRuntimeBuilder.functions`
    public static Catalogue create() {
        return new MemberFunctionsCatalogue();
    }
}
