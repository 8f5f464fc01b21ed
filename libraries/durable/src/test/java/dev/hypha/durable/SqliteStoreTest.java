package dev.hypha.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.durable.internal.store.Database;
import dev.hypha.durable.internal.store.DurableStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqliteStoreTest extends DurableStoreContract {
    @TempDir
    Path folder;

    @Override
    TestDatabase newDatabase() {
        return TestDatabase.sqlite(folder.resolve(UUID.randomUUID() + ".db"));
    }

    @Test
    void anyPathWillDo() {
        Path file = folder.resolve("new folder/a?b#c%20.db");
        DurableStore.open(Database.sqlite(file)).close();
        assertTrue(Files.exists(file));
    }

    @Test
    void aFileThatIsNoDatabaseIsRefusedAndLeftAlone() throws IOException {
        String text = "not a database\n".repeat(100);
        Path file = Files.writeString(folder.resolve("notes.txt"), text);
        WithWorkers.assertRefused("HYP-DUR-009", () -> Database.sqlite(file));
        assertEquals(text, Files.readString(file));
    }
}
