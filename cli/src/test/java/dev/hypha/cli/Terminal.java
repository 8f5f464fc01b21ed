package dev.hypha.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.cli.internal.support.Surroundings;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/// Commands as they are typed in a folder. Words that begin with `@` are paths in it.
public final class Terminal {
    private final Path folder;

    public Terminal(Path folder) {
        this.folder = folder;
    }

    /// Runs a command that must succeed.
    ///
    /// @return what it printed
    public String succeed(String line) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        assertEquals(0, run(line, out, err), () -> line + " said: " + out + err);
        return out.toString();
    }

    /// Runs a command.
    ///
    /// @return its exit code
    public int run(String line, StringWriter out, StringWriter err) {
        return run(line.replace("@", folder + "/").split(" ", -1), out, err);
    }

    /// Runs a command whose words may have blanks.
    public int run(String[] words, StringWriter out, StringWriter err) {
        Surroundings surroundings =
                new Surroundings(InstantSource.system(), new SecureRandom(), _ -> Optional.empty(), folder, Map.of());
        return Main.commandLine(surroundings, List.of(words))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(words);
    }

    /// A command that runs until it is closed.
    ///
    /// @param thread runs it
    /// @param address what it says to listen at, as `host:port`
    public record Server(Thread thread, String address) implements AutoCloseable {
        @Override
        public void close() {
            thread.interrupt();
            while (thread.isAlive()) {
                LockSupport.parkNanos(1_000_000);
            }
        }
    }

    /// Runs `ca serve` at a free port.
    public Server serve(String arguments) {
        return start("ca serve --listen 127.0.0.1:0 " + arguments, "fingerprint");
    }

    /// Runs a server whose first line ends with its address, and waits until it has printed a text.
    public Server start(String line, String ready) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Thread thread = Thread.ofPlatform().daemon().start(() -> run(line, out, err));
        while (!out.toString().contains(ready)) {
            assertEquals("", err.toString());
            LockSupport.parkNanos(1_000_000);
        }
        String first = out.toString().lines().findFirst().orElseThrow();
        return new Server(thread, first.substring(first.lastIndexOf(' ') + 1));
    }
}
