package dev.hypha.ledger;

import dev.hypha.ledger.host.MemoryMembers;

/// The short forms of the scenarios.
class MemoryLedgerTest extends LedgerScenarios {
    @Override
    protected Members found(String name) {
        return new MemoryMembers(name);
    }

    @Override
    protected int transfers() {
        return 500;
    }
}
