package dev.hypha.cli.internal.run.detached;

import dev.hypha.cli.internal.run.hosts.RemoteShell;
import dev.hypha.cli.internal.run.program.RunCache;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.ssh.SshTarget;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.spi.FileTrouble;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that choose the machine of detached runs.
public final class RunPlace {
    @Option(
            names = "--on",
            paramLabel = "HOST",
            description = "The SSH host that has the run, as in ann@login.example.org.")
    private @Nullable String host;

    @Option(
            names = "--on-config",
            paramLabel = "FILE",
            description = "Reach that host with this file instead of ~/.ssh/config.")
    private @Nullable Path config;

    public Optional<String> host() {
        return Optional.ofNullable(host);
    }

    /// Does not connect yet.
    ///
    /// @throws IllegalArgumentException if the options are wrong
    public Runs open(Surroundings surroundings, Messages messages) throws IOException {
        if (host == null) {
            if (config != null) {
                throw new IllegalArgumentException("--on-config needs --on with the host");
            }
            return new LocalRuns(surroundings.environment());
        }
        return new RemoteRuns(
                SshTarget.ofOn(host, Optional.ofNullable(config)),
                RunCache.open(surroundings.environment(), surroundings.clock()),
                messages);
    }

    /// A command for the user, such as `hypha runs stop --on login convert-1`.
    public String command(String verb, String name) {
        return "hypha runs " + verb + host().map(it -> " --on " + word(it)).orElse("")
                + (config == null ? "" : " --on-config " + word(config.toString())) + " " + name;
    }

    /// Stands in for the address of a run's console, which has a token.
    public String consoleHint(String name) {
        return "for the address of the console: " + command("console", name);
    }

    /// The command with which a console's own address works on this machine; empty if it does anyway.
    public Optional<String> forwardCommand(ConsoleAccess console) {
        String jump = console.machine().isPresent()
                ? host().map(it -> " -J " + word(it)).orElse("")
                : "";
        return console.machine()
                .or(this::host)
                .map(target -> "ssh" + (config == null ? "" : " -F " + word(config.toString())) + jump + " -N -L "
                        + word(console.forwarding()) + " "
                        + word(target.matches(".*:\\d+") ? "ssh://" + target : target));
    }

    /// Says that command, unless the user has named an address that needs none.
    public Optional<String> forwardAdvice(ConsoleAccess console) {
        return forwardCommand(console)
                .filter(_ -> console.urls().isEmpty())
                .map(command -> "the console listens on another machine; to reach it, keep this running: " + command);
    }

    private static String word(String text) {
        return text.matches("[\\w@:./+-]+") ? text : RemoteShell.quote(text);
    }

    /// The message for a failure that no other names.
    public static LaunchException trouble(Exception cause) {
        return LaunchException.ofDetachedRun("the files of the run cannot be used: " + cause.getMessage()
                + (cause instanceof IOException ofFile ? " (" + FileTrouble.of(ofFile) + ")" : "")
                + "; they are in hypha/runs below XDG_STATE_HOME or ~/.local/state");
    }
}
