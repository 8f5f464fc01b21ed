package dev.hypha.cli.internal.support;

import picocli.CommandLine.Option;

/// The options that every command has.
public abstract class Help {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help and exit.")
    @SuppressWarnings("UnusedVariable") // picocli shows the help by itself
    private boolean help;
}
