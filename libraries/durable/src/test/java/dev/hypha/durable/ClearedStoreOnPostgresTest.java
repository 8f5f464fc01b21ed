package dev.hypha.durable;

import org.junit.jupiter.api.Tag;

@Tag("process")
class ClearedStoreOnPostgresTest extends ClearedStoreTest {
    @Override
    TestDatabase newDatabase() throws Exception {
        return TestDatabase.postgres();
    }
}
