package dev.hypha.cli.internal.support;

import dev.hypha.security.SpiffeId;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// A command that does something: it prints a result and returns an exit code.
public abstract class Subcommand extends Help implements Callable<Integer> {
    protected static final int OK = 0;
    protected static final int NOT_WELL = 1;

    private final Surroundings surroundings;

    @Spec
    private @Nullable CommandSpec spec;

    protected Subcommand(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    protected final Surroundings surroundings() {
        return surroundings;
    }

    protected final PrintWriter out() {
        return spec().commandLine().getOut();
    }

    protected final PrintWriter err() {
        return spec().commandLine().getErr();
    }

    /// Whether an option is on the command line.
    protected final boolean wasGiven(String option) {
        return spec().commandLine().getParseResult().hasMatchedOption(option);
    }

    /// All words after `hypha`.
    protected final List<String> commandLine() {
        return spec().root().commandLine().getParseResult().originalArgs();
    }

    protected final ParameterException wrong(String message) {
        return new ParameterException(spec().commandLine(), message);
    }

    /// Makes an identity from names that the user typed.
    protected final SpiffeId id(String cluster, boolean client, String name) {
        try {
            return new SpiffeId(cluster, client ? SpiffeId.Role.CLIENT : SpiffeId.Role.NODE, name);
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }

    private CommandSpec spec() {
        if (spec == null) {
            throw new IllegalStateException("run by picocli only");
        }
        return spec;
    }
}
