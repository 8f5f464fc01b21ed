package dev.hypha.cli.internal.run.detached;

import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.support.JsonOutput;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.spi.internal.Signals;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/// Shows the output of a detached run, each byte once, through any number of lost connections.
public final class Follower {
    private static final Duration PAUSE_MIN = Duration.ofSeconds(1);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(30);

    /// For a start to fail before `--detach` returns.
    private static final Duration BEGINNING_MAX = Duration.ofSeconds(10);

    private static final Duration LOOK_PERIOD = Duration.ofMillis(100);
    private static final int CTRL_C = 130;

    private final Runs runs;
    private final RunPlace place;
    private final Messages messages;
    private volatile boolean isStopWanted;

    public Follower(Runs runs, RunPlace place, Messages messages) {
        this.runs = runs;
        this.place = place;
        this.messages = messages;
    }

    /// A call of [Runs] that starts a run.
    public interface Start {
        RunStatus run() throws IOException, InterruptedException;
    }

    /// Starts a run, and follows it. Ctrl-C stops the run; other signals, as of a terminal that closes, leave it alone.
    ///
    /// @return the exit code
    public int startAndFollow(Start start) throws IOException, InterruptedException {
        Signals.handle("INT", this::stopOrLeave);
        return follow(announce(start.run()).name(), System.out, System.err);
    }

    private void stopOrLeave() {
        if (isStopWanted) {
            messages.say(
                    "the run may still go on; see " + place.command("ls", "").strip());
            System.exit(CTRL_C);
        }
        isStopWanted = true;
        messages.say("stopping the run; a second Ctrl-C does not wait for that");
    }

    /// Starts a run, and prints its name when `main` has begun, or is slow to. If it fails before, the output says why.
    ///
    /// @return the exit code
    public int startAndLeave(Start start, OutputFormat format, PrintWriter out)
            throws IOException, InterruptedException {
        RunStatus status = announce(start.run());
        long begun = System.nanoTime();
        while (status.state() == RunStatus.State.RUNNING
                && status.progress().isEmpty()
                && System.nanoTime() - begun < BEGINNING_MAX.toNanos()) {
            Thread.sleep(LOOK_PERIOD);
            status = runs.status(status.name());
        }
        if (runs.console(status.name()).isPresent()) {
            messages.say(place.consoleHint(status.name()));
        }
        out.println(format.isJson() ? JsonOutput.of(status.json()) : status.name());
        return status.end().filter(end -> end.exitCode() != 0).isPresent()
                ? follow(status.name(), System.err, System.err)
                : 0;
    }

    private RunStatus announce(RunStatus run) {
        messages.say(
                run.name() + (run.state() == RunStatus.State.QUEUED ? " waits for its head job, and will run" : " runs")
                        + place.host().map(host -> " on " + host).orElse("") + " in " + run.folder()
                        + "; to follow it from any terminal: " + place.command("attach", run.name()));
        return run;
    }

    /// Copies all output until the run has ended, and returns its exit code.
    public int follow(String name, PrintStream out, PrintStream err) throws IOException, InterruptedException {
        long position = 0;
        for (boolean isFirst = true; ; isFirst = false) {
            Runs.Piece piece = isFirst && !isStopWanted ? runs.read(name, position) : readOn(name, position);
            if (piece.records().from() > position) {
                messages.say(Messages.count(piece.records().from() - position, "byte")
                        + " of the log are gone here; a run keeps its last 64 MB, as far as its disk has room");
            }
            piece.records().copyTo(out, err);
            position = piece.records().next();
            if (piece.last().isPresent()) {
                return report(piece.last().get());
            } else if (out.checkError()) {
                messages.say("the output cannot be written; the run goes on: " + place.command("attach", name));
                return 1;
            }
        }
    }

    /// Waits for a host that has answered before.
    private Runs.Piece readOn(String name, long position) throws IOException, InterruptedException {
        for (Duration pause = Duration.ZERO; ; Thread.sleep(pause)) {
            try {
                if (isStopWanted) {
                    runs.stop(name);
                }
                Runs.Piece piece = runs.read(name, position);
                if (!pause.isZero()) {
                    messages.say("the connection is back");
                }
                return piece;
            } catch (LaunchException e) {
                if (!e.mayPass()) {
                    throw e;
                } else if (pause.isZero()) {
                    messages.say(e.getMessage() + ". The run does not need this machine; trying again");
                }
                pause = pause.isZero() ? PAUSE_MIN : Collections.min(List.of(pause.multipliedBy(2), PAUSE_MAX));
            }
        }
    }

    private int report(RunStatus run) {
        if (run.state() == RunStatus.State.KILLED) {
            messages.say("HYP-LAUNCH-012 " + run.name()
                    + " was killed before its end, by a signal or with its machine; to repeat it: "
                    + place.command("again", run.name()));
        } else if (run.state() == RunStatus.State.STOPPED) {
            messages.say(run.name() + " was stopped; to repeat it: " + place.command("again", run.name()));
        }
        return run.end().orElseThrow().exitCode();
    }
}
