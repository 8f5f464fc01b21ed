package dev.hypha.cli;

import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.CommandTree;
import dev.hypha.cli.internal.support.Help;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// The commands of a library that [Main] does not list.
final class StockGroup implements CommandGroup {
    @Override
    public void addTo(CommandTree commands, Surroundings surroundings) {
        commands.add(
                "stock",
                words -> new CommandTree(words)
                        .add("count", _ -> new Count(surroundings))
                        .below(new CommandLine(new Stock())));
    }

    @Override
    public Optional<String> refusal(Exception failure) {
        return failure instanceof NoSuchElementException ? Optional.of(failure.getMessage()) : Optional.empty();
    }

    @Override
    public List<String> longRunning() {
        return List.of("stock count");
    }

    @Command(name = "stock", description = "Counts the shop's $HOME `articles`.")
    private static final class Stock extends Help {}

    @Command(name = "count", description = "Counts one article.")
    private static final class Count extends Subcommand {
        @Parameters
        private String article = "";

        Count(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        public Integer call() {
            switch (article) {
                case "nails" -> out().println(3);
                case "bug" -> throw new ArithmeticException("a bug");
                default -> throw new NoSuchElementException("there is no " + article);
            }
            return OK;
        }
    }
}
