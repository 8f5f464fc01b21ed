package dev.hypha.ledger.hiero;

import dev.hypha.ledger.LedgerCoordinationContract;
import dev.hypha.ledger.Members;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class HieroContractTest extends LedgerCoordinationContract {
    private static Members members;

    @BeforeAll
    static void start(@TempDir Path folder) throws InterruptedException {
        members = new HieroMembers(folder, "partners").started();
        members.of("a").roster();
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
