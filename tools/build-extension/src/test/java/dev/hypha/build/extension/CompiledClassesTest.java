package dev.hypha.build.extension;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompiledClassesTest {
    @TempDir
    private Path target;

    @BeforeEach
    void build() throws IOException {
        Checkouts.edit(target, "classes/Shop.class");
        new CompiledClasses(target).markWith("key");
    }

    private boolean areKeptFor(String key) throws IOException {
        new CompiledClasses(target).deleteUnlessMarkedWith(key);
        return Files.exists(target.resolve("classes/Shop.class"));
    }

    @Test
    void theyAreKeptForTheSameInputsUnlessThatBuildFails() throws IOException {
        assertTrue(areKeptFor("key"));
        assertFalse(areKeptFor("key"));
    }

    @Test
    void otherInputsDeleteThem() throws IOException {
        assertFalse(areKeptFor("other"));
    }

    @Test
    void soDoesWhatAnotherBuildHasLeft() throws IOException {
        Checkouts.edit(target, "test-classes/of-another-branch.txt");

        assertFalse(areKeptFor("key"));
    }
}
