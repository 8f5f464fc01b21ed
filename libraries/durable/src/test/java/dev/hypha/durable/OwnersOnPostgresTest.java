package dev.hypha.durable;

import org.junit.jupiter.api.Tag;

/// The same on PostgreSQL.
@Tag("process")
class OwnersOnPostgresTest extends OwnersTest {
    @Override
    TestDatabase newDatabase() throws Exception {
        return TestDatabase.postgres();
    }
}
