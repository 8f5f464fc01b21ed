package dev.hypha;

import dev.hypha.spi.UnitNames;
import java.time.Duration;
import java.util.Optional;

/// What a [Call] has in addition to its [CallOptions]. They are separate because programs rely on the components of
/// `CallOptions`, so none can be added there.
///
/// @param name the name that the caller gave the call, or empty
/// @param retries the retry rules that the caller has set, or empty; the options contain only their policy
/// @param placed whether the caller has set a placement, which may be [Placement#ANY]
/// @param prioritized whether the caller has set a priority, which may be 0
/// @param unit the unit of code in which the call runs, or empty
/// @param timeLimit the limit of each attempt that the caller has set, or empty
/// @param localityWait how long the call waits at the place of `near`, or empty for any time
record CallNotes(
        Optional<String> name,
        Optional<RetryRules> retries,
        boolean placed,
        boolean prioritized,
        Optional<String> unit,
        Optional<Duration> timeLimit,
        Optional<Duration> localityWait) {
    /// The longest name, in characters; longer names are cut.
    static final int NAME_LENGTH_MAX = 256;

    static final CallNotes NONE = new CallNotes(
            Optional.empty(), Optional.empty(), false, false, Optional.empty(), Optional.empty(), Optional.empty());

    private static final String CUT = "…";

    CallNotes withName(String changed) {
        String line = oneLine(changed);
        if (line.isEmpty()) {
            throw new IllegalArgumentException("the name of a call must not be blank, was \"" + changed + "\"");
        }
        return new CallNotes(Optional.of(line), retries, placed, prioritized, unit, timeLimit, localityWait);
    }

    CallNotes withRetries(RetryRules changed) {
        return new CallNotes(name, Optional.of(changed), placed, prioritized, unit, timeLimit, localityWait);
    }

    CallNotes withPlacement() {
        return placed ? this : new CallNotes(name, retries, true, prioritized, unit, timeLimit, localityWait);
    }

    CallNotes withPriority() {
        return new CallNotes(name, retries, placed, true, unit, timeLimit, localityWait);
    }

    CallNotes withUnit(String changed) {
        return new CallNotes(
                name, retries, placed, prioritized, Optional.of(UnitNames.checked(changed)), timeLimit, localityWait);
    }

    CallNotes withTimeLimit(Duration changed) {
        return new CallNotes(name, retries, placed, prioritized, unit, Optional.of(changed), localityWait);
    }

    CallNotes withLocalityWait(Duration changed) {
        return new CallNotes(name, retries, placed, prioritized, unit, timeLimit, Optional.of(changed));
    }

    /// Makes the name a single line, because logs and tables show it in one line.
    private static String oneLine(String text) {
        String line = text.codePoints()
                .map(each -> Character.isISOControl(each) || isSeparatorOrFormat(each) ? ' ' : each)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString()
                .strip();
        if (line.length() <= NAME_LENGTH_MAX) {
            return line;
        }
        int end = NAME_LENGTH_MAX - CUT.length();
        return line.substring(0, Character.isHighSurrogate(line.charAt(end - 1)) ? end - 1 : end) + CUT;
    }

    private static boolean isSeparatorOrFormat(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> true;
            case Character.FORMAT -> isDirection(codePoint); // joiners belong to words and emoji
            default -> false;
        };
    }

    /// Whether the character changes the direction of the text after it. In a name it would change how the rest
    /// of the line is displayed.
    private static boolean isDirection(int codePoint) {
        return switch (Character.getDirectionality(codePoint)) {
            case Character.DIRECTIONALITY_LEFT_TO_RIGHT_EMBEDDING,
                    Character.DIRECTIONALITY_LEFT_TO_RIGHT_OVERRIDE,
                    Character.DIRECTIONALITY_RIGHT_TO_LEFT_EMBEDDING,
                    Character.DIRECTIONALITY_RIGHT_TO_LEFT_OVERRIDE,
                    Character.DIRECTIONALITY_POP_DIRECTIONAL_FORMAT,
                    Character.DIRECTIONALITY_LEFT_TO_RIGHT_ISOLATE,
                    Character.DIRECTIONALITY_RIGHT_TO_LEFT_ISOLATE,
                    Character.DIRECTIONALITY_FIRST_STRONG_ISOLATE,
                    Character.DIRECTIONALITY_POP_DIRECTIONAL_ISOLATE -> true;
            default -> false;
        };
    }
}
