package dev.hypha.durable;

import org.junit.jupiter.api.Tag;

@Tag("process")
@Tag("trial")
class SearchOnPostgresTest extends SearchTest {
    @Override
    TestDatabase newDatabase() throws Exception {
        return TestDatabase.postgres();
    }
}
