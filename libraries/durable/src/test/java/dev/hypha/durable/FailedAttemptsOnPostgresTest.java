package dev.hypha.durable;

import org.junit.jupiter.api.Tag;

@Tag("process")
class FailedAttemptsOnPostgresTest extends FailedAttemptsTest {
    @Override
    TestDatabase newDatabase() throws Exception {
        return TestDatabase.postgres();
    }
}
