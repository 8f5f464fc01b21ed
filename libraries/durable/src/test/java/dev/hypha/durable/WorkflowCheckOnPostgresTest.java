package dev.hypha.durable;

import org.junit.jupiter.api.Tag;

/// The same with exports from PostgreSQL.
@Tag("process")
class WorkflowCheckOnPostgresTest extends WorkflowCheckTest {
    @Override
    TestDatabase newDatabase() throws Exception {
        return TestDatabase.postgres();
    }
}
