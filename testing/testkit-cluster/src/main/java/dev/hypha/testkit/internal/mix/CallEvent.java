package dev.hypha.testkit.internal.mix;

/// Something that a caller or a function has done or seen.
///
/// @param nanos when, by `System.nanoTime`, which the JVMs of one machine share
/// @param node where
/// @param call the name of the call's [Plan]
/// @param kind what has happened
/// @param task the task's id, or empty; the two spawns of a key differ in it
/// @param attempt the attempt's number, or 0 at the caller
/// @param detail one line, see [Kind]
public record CallEvent(long nanos, String node, String call, Kind kind, String task, int attempt, String detail) {
    /// What has happened.
    public enum Kind {
        /// The caller is about to spawn or detach it; with its features.
        SPAWNING,
        /// That has returned.
        SPAWNED,
        /// `cancel` has returned.
        CANCELLED,
        /// Its outcome is a result.
        SUCCEEDED,
        /// Its outcome is a failure that may have run; with the failure's class, a space and its message.
        FAILED,
        /// Likewise, but the failure denies a run.
        FAILED_UNRUN,
        /// `close` of its scope has returned.
        SCOPE_CLOSED,
        /// The function has begun; with the attempt whose checkpoint it got, if any.
        STARTED,
        /// The function was interrupted; with the reason of its cancellation.
        STOPPED,
        /// The function is about to throw as planned.
        THROWS,
        /// The function has ended in any way.
        ENDED,
        /// Caller or function saw a violation; with the [Invariant], a space and a description.
        VIOLATED
    }

    /// Reads what [#line] has written.
    public static CallEvent parse(String line) {
        String[] parts = line.split("\t", 7);
        return new CallEvent(
                Long.parseLong(parts[0]),
                parts[1],
                parts[2],
                Kind.valueOf(parts[3]),
                parts[4],
                Integer.parseInt(parts[5]),
                parts[6]);
    }

    /// Returns it as a line for another JVM.
    public String line() {
        return nanos + "\t" + node + "\t" + call + "\t" + kind + "\t" + task + "\t" + attempt + "\t" + detail;
    }

    /// Describes it without the call and the time.
    public String describe() {
        return kind + (attempt == 0 ? "" : " attempt " + attempt) + " on " + node
                + (detail.isEmpty() ? "" : ": " + detail);
    }

    String firstWord() {
        return detail.split(" ", 2)[0];
    }
}
