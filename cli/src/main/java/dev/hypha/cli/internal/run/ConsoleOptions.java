package dev.hypha.cli.internal.run;

import dev.hypha.spi.internal.ConsoleAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The options for the console of a run. It names no class of the console, which the small archive lacks.
final class ConsoleOptions {
    private static final int PORT_MAX = 65_535;

    @Option(names = "--console", description = "Serve the web console while the program runs.")
    private boolean isWanted;

    @Option(
            names = "--console-port",
            paramLabel = "PORT",
            description = "The console's port on loopback (default: any free one).")
    private Optional<Integer> port = Optional.empty();

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "An address under which you reach the console, such as that of a proxy; repeat for more.")
    private List<URI> urls = List.of();

    /// Checks them before anything starts.
    ///
    /// @throws IllegalArgumentException if one is wrong
    void check() {
        if (!isWanted && (port.isPresent() || !urls.isEmpty())) {
            throw new IllegalArgumentException("--console-port and --url need --console");
        } else if (port() < 0 || port() > PORT_MAX) {
            throw new IllegalArgumentException("--console-port must be 0 to " + PORT_MAX + ", was " + port());
        }
        urls.forEach(ConsoleAddress::check);
    }

    boolean isWanted() {
        return isWanted;
    }

    int port() {
        return port.orElse(0);
    }

    List<URI> urls() {
        return urls;
    }
}
