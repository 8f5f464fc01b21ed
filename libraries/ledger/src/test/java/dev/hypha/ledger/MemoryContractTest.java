package dev.hypha.ledger;

import dev.hypha.ledger.host.MemoryMembers;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

class MemoryContractTest extends LedgerCoordinationContract {
    private static Members members;

    @BeforeAll
    static void start() {
        members = new MemoryMembers("partners");
    }

    @AfterAll
    static void stop() {
        members.close();
    }

    @Override
    protected Members members() {
        return members;
    }
}
