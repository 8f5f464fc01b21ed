package dev.hypha.cli.internal.run.report;

import dev.hypha.ProgressLine;
import java.io.PrintStream;
import java.util.Locale;

/// Prints above the program's progress line. Thread safe.
///
/// @param stream standard error, so that standard output has only what the program prints
public record Messages(PrintStream stream) {
    public void say(String text) {
        ProgressLine.printAbove(stream, "hypha: " + text);
    }

    public void say(String worker, String text) {
        say(worker + ": " + text);
    }

    /// Such as `1 call` or `1,200 calls`.
    public static String count(long number, String noun) {
        return number(number) + " " + noun + (number == 1 ? "" : "s");
    }

    static String number(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }
}
