package dev.hypha.cli.internal.support;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/// The commands below another one, of which only those are built that a command line can mean.
///
/// picocli reads the annotations of every command that it knows, which takes longer than most commands themselves.
public final class CommandTree {
    private final List<String> words;
    private final Map<String, Function<List<String>, Object>> commands = new LinkedHashMap<>();
    private final Map<String, String> aliases = new HashMap<>();

    /// Creates a tree without commands.
    ///
    /// @param words what follows the name of the parent; if there are none, everything is built
    public CommandTree(List<String> words) {
        this.words = words;
    }

    /// Adds a command.
    ///
    /// @param command makes the command, and gets the words that follow its name
    public CommandTree add(String name, Function<List<String>, Object> command) {
        if (commands.putIfAbsent(name, command) != null) {
            throw new IllegalArgumentException("two commands are called '" + name + "'; rename one of them");
        }
        return this;
    }

    /// Says which other name a command has by its annotation.
    public CommandTree alias(String alias, String name) {
        aliases.put(alias, name);
        return this;
    }

    /// Puts the commands below their parent.
    public CommandLine below(CommandLine parent) {
        String first = words.isEmpty() ? "" : words.getFirst();
        String name = aliases.getOrDefault(first, first);
        @Nullable Function<List<String>, Object> meant = commands.get(name);
        if (meant != null) {
            // All that follows belongs to this command: there is no way back to its parent.
            return parent.addSubcommand(name, meant.apply(words.subList(1, words.size())));
        }
        commands.forEach((each, command) -> parent.addSubcommand(each, command.apply(List.of())));
        return parent;
    }

    /// Puts the commands below a parent that does something itself, unless the words can only be its own.
    public CommandLine belowRunnable(CommandLine parent) {
        return words.isEmpty() || words.stream().anyMatch(this::mayNeedCommands) ? below(parent) : parent;
    }

    private boolean mayNeedCommands(String word) {
        // The help lists the commands, and a file of arguments can contain anything.
        return commands.containsKey(word)
                || aliases.containsKey(word)
                || word.startsWith("-h")
                || word.equals("--help")
                || word.startsWith("@");
    }
}
