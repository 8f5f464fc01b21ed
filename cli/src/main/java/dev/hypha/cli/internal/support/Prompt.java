package dev.hypha.cli.internal.support;

import java.io.Console;
import java.util.Optional;

/// Asks the user at the terminal for a secret, without showing the input.
@FunctionalInterface
public interface Prompt {
    /// The terminal of this process, if it has one.
    Prompt CONSOLE = question -> Optional.ofNullable(System.console())
            .filter(Console::isTerminal)
            .map(console -> console.readPassword("%s", question));

    /// Asks for a secret.
    ///
    /// @param question the text to print before the input
    /// @return the answer; empty without a terminal
    Optional<char[]> ask(String question);
}
