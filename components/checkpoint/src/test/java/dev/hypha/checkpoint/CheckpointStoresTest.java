package dev.hypha.checkpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;

class CheckpointStoresTest {
    @Test
    void aStoreIsFoundFromAThreadWhoseLoaderDoesNotKnowIt() {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(ClassLoader.getPlatformClassLoader());
        try {
            assertEquals("file", CheckpointStores.provider("file").name());
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Test
    void aPathThatOnlyAShellWouldExpandIsRefused() {
        String message = assertThrows(
                        CheckpointException.class, () -> CheckpointStores.open("file", Map.of("path", "~/checkpoints")))
                .getMessage();
        assertTrue(message.contains("the option path") && message.contains("'~/checkpoints'"), message);
    }
}
