package dev.hypha.build.junit;

import java.util.regex.Pattern;

/// An exception that no caller has received.
///
/// @param text a heading that names the work and the thread, and the stack trace
record Bug(String text) {
    private static final String UNCAUGHT = "uncaught, in thread \"";
    private static final Pattern FRAME = Pattern.compile("\tat (?:\\S*/)?(dev\\.hypha\\.[\\w.$]+)\\.[^.(]+\\(");
    private static final Pattern TEST_CODE = Pattern.compile("/test-classes/|-tests\\.jar!|/\\w+(Contract|Suite)[.$]");

    /// Whether the heading or a message contains some words. The frames do not count.
    boolean mentions(String words) {
        return text.lines().anyMatch(line -> !line.strip().startsWith("at ") && line.contains(words));
    }

    /// False if it has ended a thread of a test or of another library, or a program, whose exit code shows that. The
    /// outermost of our frames tells whose thread it is.
    boolean isOnThreadOfHypha() {
        if (!text.startsWith(UNCAUGHT) || text.startsWith(UNCAUGHT + "hypha")) {
            return true;
        }
        return !text.startsWith(UNCAUGHT + "main\"")
                && FRAME.matcher(text.split("\n(Caused by|\tSuppressed): ", 2)[0])
                        .results()
                        .reduce((_, outer) -> outer)
                        .filter(frame -> !isTestCode(frame.group(1)))
                        .isPresent();
    }

    private static boolean isTestCode(String type) {
        return TEST_CODE
                .matcher(String.valueOf(Bug.class.getResource("/" + type.replace('.', '/') + ".class")))
                .find();
    }
}
