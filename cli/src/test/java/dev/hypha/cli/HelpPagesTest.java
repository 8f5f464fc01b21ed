package dev.hypha.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.testkit.internal.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class HelpPagesTest {
    @Test
    void theLaunchersKnowTheCurrentCommands() throws IOException {
        String current = HelpPages.script(Main.GROUPS);
        Files.writeString(Path.of("target/commands.sh"), current);

        assertEquals(
                -1,
                Files.mismatch(Path.of("target/commands.sh"), Checkout.file("tools/launcher/commands.sh")),
                "the commands or their help have changed; run: cp cli/target/commands.sh tools/launcher");
    }

    @Test
    void theManualHasTheCurrentHelp() throws IOException {
        String current = CommandsPage.of(Main.commandLine(Surroundings.ofThisProcess()));
        Path page = Files.writeString(Path.of("target/commands.md"), current);

        assertEquals(
                -1,
                Files.mismatch(page, Checkout.file("docs/commands.md")),
                "the commands or their help have changed; run: cp cli/target/commands.md docs");
    }

    @Test
    void whatRunsLongIsACommand() {
        CommandLine all = Main.commandLine(Surroundings.ofThisProcess());
        for (CommandGroup group : Main.GROUPS) {
            for (String words : group.longRunning()) {
                CommandLine command = all;
                for (String word : words.split(" ", -1)) {
                    command = command.getSubcommands().get(word);
                    assertNotNull(command, words);
                }
            }
        }
    }

    @Test
    void theHelpOfANodeBeginsWithWhatEachNeedsAndGroupsTls() {
        String help = Main.commandLine(Surroundings.ofThisProcess())
                .getSubcommands()
                .get("node")
                .getUsageMessage(CommandLine.Help.Ansi.OFF);
        assertTrue(
                help.matches(
                        "(?s)[^-]*--listen[^-]*--peer[^-]*--class-path.*TLS and permissions:.*--trust.*--crl.*Other options:.*"),
                help);
    }
}
