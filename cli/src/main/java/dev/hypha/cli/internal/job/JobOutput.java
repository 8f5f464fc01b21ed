package dev.hypha.cli.internal.job;

import dev.hypha.cli.internal.support.DisplayText;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.function.Function;
import picocli.CommandLine.ParameterException;

/// Where a kind of job prints, while one command runs.
///
/// @param wrong makes the exception for a wrong use of the command
record JobOutput(PrintWriter out, PrintWriter err, Function<String, ParameterException> wrong) {
    /// Prints one line of a status.
    void field(String title, String value) {
        out.println(String.format(Locale.ROOT, "%-10s %s", title, value).stripTrailing());
    }

    /// Prints a line at once, for a reader of a pipe.
    void progress(String line) {
        out.println(line);
        out.flush();
    }

    void note(String line) {
        err.println("hypha: note: " + DisplayText.line(line));
    }
}
