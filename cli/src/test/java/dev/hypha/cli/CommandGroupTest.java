package dev.hypha.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.Surroundings;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

/// One more group is all that a library needs for its commands.
class CommandGroupTest {
    private final StringWriter said = new StringWriter();

    private int run(String... words) {
        PrintWriter to = new PrintWriter(said, true);
        return TestCommands.with(new StockGroup(), Surroundings.ofThisProcess(), List.of(words))
                .setOut(to)
                .setErr(to)
                .execute(words);
    }

    @Test
    void itsCommandsRun() {
        assertEquals(0, run("stock", "count", "nails"));
        assertEquals("3", said.toString().strip());
    }

    @Test
    void itsRefusalsAreOneLine() {
        assertEquals(1, run("stock", "count", "glue"));
        assertEquals("hypha: there is no glue", said.toString().strip());
    }

    @Test
    void otherFailuresKeepTheirStackTrace() {
        assertEquals(1, run("stock", "count", "bug"));
        assertTrue(said.toString().contains("at dev.hypha.cli.StockGroup"), said::toString);
    }

    @Test
    void itCannotReplaceTheCommandOfAnotherGroup() {
        CommandGroup second = (commands, _) -> commands.add("job", _ -> new Object());
        Exception refusal = assertThrows(
                IllegalArgumentException.class,
                () -> TestCommands.with(second, Surroundings.ofThisProcess(), List.of("top")));
        assertTrue(refusal.getMessage().contains("'job'"), refusal::getMessage);
    }
}
