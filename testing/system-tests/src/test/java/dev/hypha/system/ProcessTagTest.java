package dev.hypha.system;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.testkit.internal.JvmCommand;
import org.junit.jupiter.api.Test;

class ProcessTagTest {
    @Test
    void aTestWithoutTheTagCannotStartAJvm() {
        assertHas(assertThrows(IllegalStateException.class, JvmCommand.of(getClass())::start), "@Tag(\"process\")");
    }
}
