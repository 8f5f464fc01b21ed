package dev.hypha.cli.internal.run;

import dev.hypha.cli.internal.run.detached.ConsoleAccess;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.worker.RunPolicy;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.Console;
import dev.hypha.console.ConsoleBuilder;
import dev.hypha.console.Tokens;
import dev.hypha.security.SpiffeId;
import dev.hypha.spi.internal.ConsoleAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Optional;

/// Starts the console of a run, which ends with the JVM.
final class RunConsole {
    private RunConsole() {}

    /// Refuses a port that is taken, before workers are started or queued for nothing. The port is not reserved, so
    /// [#start] can still refuse it.
    static void checkPort(ConsoleOptions options) {
        InetSocketAddress address = addressOf(options);
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(address);
        } catch (IOException e) {
            throw refusal(ConsoleAddress.cannotListen(address, e));
        }
    }

    /// Its one user has the rights of the run, so the workers' policy alone decides.
    static ConsoleAccess start(ClusterRuntime client, RecentClients ofProgram, ConsoleOptions options) {
        String token = Tokens.random();
        ConsoleBuilder builder = Console.builder(client)
                .listen(addressOf(options))
                .token(client.security().self().map(SpiffeId::name).orElse("operator"), token)
                .callers(ofProgram::all)
                .policy(RunPolicy::get);
        options.urls().forEach(builder::url);
        try {
            return new ConsoleAccess(
                    ConsoleAddress.withToken(builder.start().address(), token),
                    options.urls().stream()
                            .map(url -> ConsoleAddress.withToken(url, token))
                            .toList(),
                    Optional.empty());
        } catch (UncheckedIOException e) {
            throw refusal(String.valueOf(e.getMessage()));
        }
    }

    private static InetSocketAddress addressOf(ConsoleOptions options) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), options.port());
    }

    private static LaunchException refusal(String problem) {
        return LaunchException.reported(problem + ", with --console-port");
    }
}
