package dev.hypha.ledger.rollout;

import dev.hypha.rollout.spi.RolloutExtension;

/// Adds the step `await-receipt` to every driver that has this artifact.
public final class ReceiptSteps implements RolloutExtension {
    /// For [java.util.ServiceLoader].
    public ReceiptSteps() {}

    @Override
    public void extend(Registry registry) {
        registry.step("await-receipt", options -> new AwaitReceipt(options, registry));
    }
}
