package dev.hypha.distribution;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What the archive's `docs/deployment.md` prints below one heading, without its subsections.
record DeploymentPage(String text) {
    static DeploymentPage section(String heading) throws IOException {
        Matcher section = Pattern.compile("(?ms)^#+ " + Pattern.quote(heading) + "\n(.*?)^##")
                .matcher(Programs.page("docs/deployment.md"));
        assertTrue(section.find(), "the page has no section " + heading);
        return new DeploymentPage(section.group(1));
    }

    /// Its blocks of code in one language.
    List<String> blocks(String language) {
        List<String> blocks = Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(text)
                .results()
                .map(block -> block.group(1))
                .toList();
        assertFalse(blocks.isEmpty(), () -> "there is no " + language + " in:\n" + text);
        return blocks;
    }

    /// All its blocks of commands.
    String commands() {
        return String.join("", blocks("sh"));
    }

    /// The command within a sentence that begins with some words.
    String inline(String beginning) {
        Matcher command =
                Pattern.compile("`(" + Pattern.quote(beginning) + "[^`]*)`").matcher(text);
        assertTrue(command.find(), () -> "there is no " + beginning + " in:\n" + text);
        return command.group(1);
    }
}
