package dev.hypha.cli.internal.run.hosts;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A JVM with the jars of the command on another machine, which answers lines as `host.sh` does. Used by one thread.
public final class CommandHost implements AutoCloseable {
    private final RemoteShell shell;
    private final Map<Path, String> places;

    private CommandHost(RemoteShell shell, Map<Path, String> places) {
        this.shell = shell;
        this.places = places;
    }

    /// Logs in, sends what the host lacks, and starts the JVM. It gets the variables of a login shell, which may be the
    /// only ones that lead to `srun`, to Java, or to the user's folders.
    ///
    /// @param jars its class path on this machine
    /// @param others further files for the host
    public static CommandHost start(
            Machine machine, Shipment shipment, Class<?> main, List<Path> jars, List<Path> others)
            throws IOException, InterruptedException {
        RemoteShell shell = machine.logIn();
        try {
            var _ = shell.call("prepare", ":");
            String folder = shell.call("open_cache");
            List<ShippedFile> files = shipment.hashed(
                    Stream.concat(jars.stream(), others.stream()).distinct().toList());
            var _ = shipment.sendMissing(machine.name(), shell, files);
            CommandHost host = new CommandHost(
                    shell, files.stream().collect(Collectors.toMap(ShippedFile::path, it -> folder + "/" + it.name())));
            String classPath = jars.stream().map(host::placeOf).collect(Collectors.joining(":"));
            shell.startHelper(
                    shipment.findOrSendJava(machine, shell),
                    List.of(
                            "-XX:TieredStopAtLevel=1",
                            "-XX:+UseSerialGC",
                            "-Xmx64m",
                            "-cp",
                            classPath,
                            main.getName()));
            return host;
        } catch (IOException | InterruptedException | RuntimeException e) {
            shell.carrier().kill();
            throw e;
        }
    }

    /// The path on the host of a file that it has got.
    public String placeOf(Path file) {
        return Objects.requireNonNull(places.get(file));
    }

    /// Sends a line, and returns the answer.
    public String ask(String line) throws InterruptedException {
        return shell.ask(line);
    }

    @Override
    public void close() {
        shell.carrier().kill();
    }
}
