package dev.hypha.cli.internal.run.workers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.run.keeper.Note;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// A command on this machine whose streams lead to a host, such as `ssh`. Its input ends with [Note#FAREWELL] even if
/// this JVM is killed, because a host could not tell that from a broken link. Windows has no shell to say it.
public final class Carrier {
    /// Passes the input on, says the farewell, and ends a command that then stays, with its proxies. Its first line is
    /// that command's id. A command that has just started has no proxies yet.
    private static final String FEEDER = """
            trap '' HUP INT QUIT TERM
            read -r command
            if [ "$3" = KILL ]; then
                [ -n "$command" ] || exit
                echo
            fi
            cat
            printf '\\n%s\\n' "$1"
            exec >&-
            limit=$2 signal=$3 seconds=0 proxies=
            end() {
                while kill -0 "$1"; do
                    [ "$signal" = TERM ] || proxies=$(pgrep -P "$1" || echo "$proxies")
                    [ "$seconds" -lt "$limit" ] || { kill "-$signal" "$1"; break; }
                    sleep 1
                    seconds=$((seconds + 1))
                done
            }
            end "$command"
            for each in $proxies; do end "$each"; done
            """;

    /// Waits for the feeder's empty line. If this JVM is killed before the feeder has the id, nobody could end a proxy.
    private static final List<String> AFTER_FEEDER = List.of("/bin/sh", "-c", "read -r empty && exec \"$@\"", "sh");

    /// How a command is ended that does not end with its input.
    public enum Ending {
        /// It holds nothing. The farewell may have to cross a thin link first.
        KILL(Duration.ofSeconds(30)),
        /// It holds a job, which it frees at SIGTERM. While that is pending, it reads no input.
        TERM(Duration.ofSeconds(2));

        private final Duration after;

        Ending(Duration after) {
            this.after = after;
        }
    }

    private final Process process;
    private final Process feeder;
    private final Ending ending;
    private final LastLines errors;
    final Proxies proxies = new Proxies();

    /// @param feeder the process that takes the command's input, which may be the same
    Carrier(Process process, Process feeder, Ending ending) {
        this.process = process;
        this.feeder = feeder;
        this.ending = ending;
        errors = LastLines.of(process);
    }

    /// Starts a command that must survive Ctrl-C for the farewell, as one of [OwnSession] does.
    public static Carrier start(ProcessBuilder command, Ending ending) throws IOException {
        if (!OwnSession.hasShell()) {
            Process process = command.start();
            return new Carrier(process, process, ending);
        }
        Carrier carrier = startBehindFeeder(command, ending);
        carrier.input().write((carrier.process.pid() + "\n").getBytes(UTF_8));
        carrier.input().flush();
        if (ending == Ending.KILL) {
            carrier.proxies.watch(carrier.process);
        }
        return carrier;
    }

    /// The feeder then waits for the command's id.
    static Carrier startBehindFeeder(ProcessBuilder command, Ending ending) throws IOException {
        if (ending == Ending.KILL) { // the others have no proxies, and a shell could drop variables that they pass on
            command.command(Stream.concat(AFTER_FEEDER.stream(), command.command().stream())
                    .toList());
        }
        ProcessBuilder feeder = OwnSession.shell(
                FEEDER, List.of(Note.FAREWELL.line(), Long.toString(ending.after.toSeconds()), ending.name()));
        List<Process> both =
                ProcessBuilder.startPipeline(List.of(feeder.redirectError(ProcessBuilder.Redirect.DISCARD), command));
        return new Carrier(both.getLast(), both.getFirst(), ending);
    }

    public OutputStream input() {
        return feeder.getOutputStream();
    }

    public InputStream output() {
        return process.getInputStream();
    }

    /// What the command itself has printed last. It is kept apart from the output, in which it could split a line.
    public List<String> errors() {
        return errors.lines();
    }

    /// Returns the exit code, when [#errors] is complete.
    public int awaitEnd() throws InterruptedException {
        return process.waitFor();
    }

    /// Ends the command and its proxies. The feeder goes too, so that no farewell gets through.
    public void kill() {
        if (ending == Ending.TERM) {
            process.toHandle().destroy();
        } else {
            killWithChildren(process);
            proxies.kill();
        }
        // A shared SSH connection hands the streams to its master, which would still pass a farewell on.
        killWithChildren(feeder);
    }

    private static void killWithChildren(Process parent) {
        List<ProcessHandle> children = parent.isAlive() ? parent.descendants().toList() : List.of();
        parent.toHandle().destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
    }
}
