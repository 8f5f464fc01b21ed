package dev.hypha.durable;

import org.junit.jupiter.api.Tag;

@Tag("process")
class ClaimSwitchOnPostgresTest extends ClaimSwitchTest {
    @Override
    TestDatabase newDatabase() throws Exception {
        return TestDatabase.postgres();
    }
}
