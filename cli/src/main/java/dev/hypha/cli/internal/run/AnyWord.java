package dev.hypha.cli.internal.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Stack;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/// Adds the next word to a list of another program's options. Picocli would take the end of `-J-Dtax=7` for `-D`.
final class AnyWord implements IParameterConsumer {
    @Override
    public void consumeParameters(Stack<String> words, ArgSpec option, CommandSpec command) {
        if (words.isEmpty()) {
            String name = ((OptionSpec) option).shortestName();
            throw new ParameterException(
                    command.commandLine(),
                    name + " needs an option of " + (name.equals("-J") ? "Java, as in -J-Xmx8g" : "its program"));
        }
        List<String> all = new ArrayList<>(option.<List<String>>getValue());
        all.add(words.pop());
        option.setValue(all);
    }
}
