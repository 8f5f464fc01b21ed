package dev.hypha.ledger.hiero;

import dev.hypha.ledger.spi.LedgerEngine;
import java.util.Map;

/// Offers Hiero to the process of a member.
public final class HieroProvider implements LedgerEngine.Provider {
    /// For [java.util.ServiceLoader].
    public HieroProvider() {}

    @Override
    public LedgerEngine create(LedgerEngine.Context context) {
        return new HieroEngine(context, com.swirlds.base.time.Time.getCurrent(), Map.of());
    }
}
