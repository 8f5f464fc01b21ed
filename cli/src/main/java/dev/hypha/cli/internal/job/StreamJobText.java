package dev.hypha.cli.internal.job;

import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.Table;
import dev.hypha.stream.StepProgress;
import dev.hypha.stream.StreamPreview;
import dev.hypha.stream.StreamProgress;
import dev.hypha.stream.StreamStatus;
import dev.hypha.stream.SubmittedStream;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/// Describes streams for a terminal. Their texts can contain keys and file names, so control characters are replaced.
final class StreamJobText {
    private static final Duration POLL_PERIOD = Duration.ofMillis(100);
    private static final Duration LINE_PERIOD = Duration.ofSeconds(2);

    private StreamJobText() {}

    /// The progress in one line, with the reason if the job waits.
    static String line(StreamStatus status) {
        return DisplayText.line(
                switch (status.progress().phase()) {
                    case STARTING, RECOVERING, SETTLING ->
                        status.line() + ". " + String.join(" ", status.explanation());
                    default -> status.line();
                });
    }

    /// Prints the progress until the job ends or meets a condition: each new phase, and other changes every 2 s.
    static StreamStatus follow(PrintWriter out, SubmittedStream job, Predicate<StreamStatus> until)
            throws InterruptedException {
        StreamStatus status = job.status();
        String shown = "";
        long due = System.nanoTime();
        while (!status.state().isEnd() && !until.test(status)) {
            if (System.nanoTime() - due >= 0 && !line(status).equals(shown)) {
                shown = line(status);
                due = System.nanoTime() + LINE_PERIOD.toNanos();
                out.println(shown);
                out.flush();
            }
            Thread.sleep(POLL_PERIOD);
            StreamProgress.Phase before = status.progress().phase();
            status = job.status();
            if (status.progress().phase() != before) {
                due = System.nanoTime();
            }
        }
        return status;
    }

    static void printSteps(PrintWriter out, List<StepProgress> steps) {
        if (steps.isEmpty()) {
            return;
        }
        Table table = new Table("STEP", "KIND", "NAME", "READS", "IN", "OUT", "ASIDE", "IN/S", "LOAD");
        for (StepProgress step : steps) {
            table.add(
                    Integer.toString(step.index()),
                    step.kind(),
                    orDash(step.name()),
                    DisplayText.plain(step.inputs()),
                    Long.toString(step.in()),
                    Long.toString(step.out()),
                    Long.toString(step.aside()),
                    Long.toString(Math.round(step.rate())),
                    Math.round(100 * step.load()) + "%");
        }
        out.println();
        table.print(out);
    }

    static void printPreview(PrintWriter out, StreamPreview preview) {
        out.println("the stream " + preview.name() + " (" + preview.delivery().word() + ") would "
                + (preview.checkpoint() == 0
                        ? "start from the beginning"
                        : "continue from checkpoint " + preview.checkpoint()));
        Table steps = new Table("STEP", "KIND", "NAME", "READS");
        for (StreamPreview.PlannedStep step : preview.steps()) {
            steps.add(
                    Integer.toString(step.index()), step.kind(), orDash(step.name()), DisplayText.plain(step.inputs()));
        }
        Table states = new Table("STATE", "VERDICT", "REASON");
        for (StreamPreview.State state : preview.states()) {
            states.add(state.name(), DisplayText.lower(state.verdict()), orDash(state.reason()));
        }
        for (Table table : List.of(steps, states)) {
            out.println();
            table.print(out);
        }
    }

    private static String orDash(String text) {
        return text.isEmpty() ? "-" : text;
    }
}
