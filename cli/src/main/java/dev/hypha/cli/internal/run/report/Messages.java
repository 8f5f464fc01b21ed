package dev.hypha.cli.internal.run.report;

import dev.hypha.ProgressLine;
import java.io.PrintStream;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Prints above the program's progress line. Thread safe.
public final class Messages {
    private final PrintStream stream;
    private final Set<String> said = ConcurrentHashMap.newKeySet();

    /// @param stream standard error, so that standard output has only what the program prints
    public Messages(PrintStream stream) {
        this.stream = stream;
    }

    PrintStream stream() {
        return stream;
    }

    /// For what many hosts have in common.
    public void sayOnce(String text) {
        if (said.add(text)) {
            say(text);
        }
    }

    /// Names only the first worker to which a text applies.
    public void sayOnce(String worker, String text) {
        if (said.add(text)) {
            say(worker, text);
        }
    }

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
