package dev.hypha.ledger.hiero;

import dev.hypha.ledger.LedgerScenarios;
import dev.hypha.ledger.Members;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// The scenarios of every engine, on processes.
@Tag("long")
class HieroScenariosTest extends LedgerScenarios {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Override
    protected Members found(String name) {
        return new HieroMembers(folder, name).started();
    }

    @Override
    protected int transfers() {
        return 10_000;
    }
}
