package dev.hypha.core.internal.caller;

import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.ProgramFailedException;
import dev.hypha.ThrowableData;
import java.io.IOException;
import java.util.regex.Pattern;

/// Recognizes the failure of a call whose node cannot start one of its programs, which says nothing about its input.
public final class MissingProgram {
    /// The words of `ProcessBuilder.start`, and the exit codes of a shell or a loader that cannot start a program.
    private static final Pattern HEADLINE = Pattern.compile(Pattern.quote(IOException.class.getName())
            + ": Cannot run program \"|" + Pattern.quote(ProgramFailedException.class.getName())
            + ": HYP-FILE-006 .*? has ended with exit code 12[67]\\b");

    private MissingProgram() {}

    public static boolean isCauseOf(Failure failure) {
        return failure instanceof Failure.Threw threw && isCauseOf(threw.thrown());
    }

    /// The failure of a nested call is about its own nodes.
    private static boolean isCauseOf(ThrowableData thrown) {
        return HEADLINE.matcher(thrown.headline()).lookingAt()
                || (!thrown.isA(CallFailedException.class.getName())
                        && thrown.cause().filter(MissingProgram::isCauseOf).isPresent());
    }
}
