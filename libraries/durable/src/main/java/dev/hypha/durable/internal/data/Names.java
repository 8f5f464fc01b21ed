package dev.hypha.durable.internal.data;

import dev.hypha.durable.DurableException;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/// Checks the names that users give, and builds the ones that are stored.
public final class Names {
    private static final String RESERVED = "hypha:";
    private static final String STEP = RESERVED + "step/";
    private static final String SCHEDULE = RESERVED + "schedule/";
    private static final String COMPENSATION = RESERVED + "compensation/";
    private static final String ENDED = RESERVED + "ended/";
    private static final int LENGTH_MAX = 256;
    private static final int SHOWN_MAX = 60;
    private static final Pattern WORD = Pattern.compile("[a-zA-Z0-9._-]{1,64}");

    private Names() {}

    /// Checks the id of a new call.
    public static String newId(String id) {
        if (text("an id", id).startsWith(RESERVED)) {
            throw refusal("an id must not begin with '" + RESERVED + "', which steps and schedules use", id);
        }
        return id;
    }

    /// Checks a key, or the name of a step, sleep or signal.
    public static String text(String what, String text) {
        if (text.isEmpty() || text.length() > LENGTH_MAX || !isStorable(text)) {
            throw refusal(what + " must have 1 to " + LENGTH_MAX + " characters, and no control characters", text);
        }
        return text;
    }

    /// Checks the name of a limit or a schedule.
    public static String word(String what, String text) {
        if (!WORD.matcher(text).matches()) {
            throw refusal(what + " must have 1 to 64 of the characters a-z A-Z 0-9 . _ -", text);
        }
        return text;
    }

    /// PostgreSQL refuses the character 0, and drivers turn half a surrogate pair into '?', which is another name.
    public static boolean isStorable(String text) {
        return text.codePoints().allMatch(Names::isStorable);
    }

    private static boolean isStorable(int character) {
        return !Character.isISOControl(character) && Character.getType(character) != Character.SURROGATE;
    }

    private static DurableException refusal(String rule, String text) {
        StringBuilder shown = new StringBuilder();
        text.codePoints().limit(SHOWN_MAX).forEach(each -> {
            shown.append(isStorable(each) ? Character.toString(each) : "\\u%04x".formatted(each));
        });
        return new DurableException(
                DurableException.Kind.INVALID,
                "HYP-DUR-006",
                rule + ", was '" + shown
                        + (text.length() > SHOWN_MAX ? "...' (" + text.length() + " characters)" : "'"));
    }

    public static String stepId(long parent, String name) {
        return stepPrefix(parent) + text("the name of a step", name);
    }

    public static String stepPrefix(long parent) {
        return STEP + parent + "/";
    }

    /// The id that an ended call gets when a message starts another one under its own, or when it is deleted
    /// before its compensations have run.
    public static String endedId(long seq, String id) {
        return ENDED + seq + "/" + id;
    }

    /// The id with which a call was submitted.
    public static String submittedId(String id) {
        return id.startsWith(ENDED) ? id.split("/", 3)[2] : id;
    }

    public static boolean isStep(String id) {
        return id.startsWith(STEP);
    }

    /// The id under which a parent keeps a call that it has submitted, when the call's own id has become free.
    public static String keptId(long parent, long seq, String id) {
        return STEP + parent + "/submitted " + id + " (" + seq + ")";
    }

    public static String compensationId(long parent, String name) {
        return COMPENSATION + parent + "/" + name;
    }

    /// The number of the call that a compensation undoes.
    public static OptionalLong compensatedBy(String id) {
        return id.startsWith(COMPENSATION)
                ? OptionalLong.of(Long.parseLong(id.split("/", 3)[1]))
                : OptionalLong.empty();
    }

    public static String stepName(String id) {
        return id.substring(id.indexOf('/', STEP.length()) + 1);
    }

    public static String occurrenceId(String schedule, Instant time) {
        return SCHEDULE + schedule + "/" + time;
    }

    /// The schedule of which an id is an occurrence.
    public static Optional<String> scheduleOf(String id) {
        return id.startsWith(SCHEDULE)
                ? Optional.of(id.substring(SCHEDULE.length(), id.lastIndexOf('/')))
                : Optional.empty();
    }

    /// Joins a limit and a key. The calls that share both are a lane.
    public static String lane(String limit, String key) {
        return word("the name of a limit", limit) + "/" + text("a key", key);
    }

    public static String limitOf(String lane) {
        return lane.substring(0, Math.max(0, lane.indexOf('/')));
    }

    public static String keyOf(String lane) {
        return lane.substring(lane.indexOf('/') + 1);
    }
}
