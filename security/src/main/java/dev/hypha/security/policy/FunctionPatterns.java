package dev.hypha.security.policy;

import dev.hypha.security.Permission;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds typing errors in patterns for the names of functions.
///
/// A name is `package.Class.method` unless its author has chosen another one, which may have any character but blanks
/// and `(`. So a pattern counts as useless only by signs that nobody puts into a name.
final class FunctionPatterns {
    private static final Pattern SEVERAL = Pattern.compile("[,;|\\s\\p{Z}\uFF0C\u3001]");
    private static final Pattern QUOTE = Pattern.compile("[\"'`\u00B4\u201A\u201E\\p{Pi}\\p{Pf}]");
    private static final Pattern INVISIBLE = Pattern.compile("\\p{C}");

    /// The signs of regular expressions, shells and SQL, and those that only look like `*` or `.`.
    private static final Pattern OTHER_SYNTAX =
            Pattern.compile("[\\\\^\\[\\]{}?+%]|\\*\\$$|^\\.|\\.\\.|[\u2026\u2217\uFF0A\u3002\uFF0E]");

    private static final String PACKAGE = "(?:\\p{Ll}[^.]*+\\.)*+";
    private static final String CLASS = "\\p{Lu}[^.*]*+";

    private FunctionPatterns() {}

    static Optional<Flaw> flaw(Glob pattern) {
        String text = pattern.text();
        return text.startsWith("!")
                ? Optional.of(Flaw.NEGATED)
                : bySigns(pattern).or(() -> doubt(text).map(Flaw::doubtful));
    }

    private static Optional<Flaw> bySigns(Glob pattern) {
        String text = pattern.text();
        Matcher invisible = INVISIBLE.matcher(text);
        if (QUOTE.matcher(text).find()) {
            return Optional.of(Flaw.useless("the quotes are a part of it; use one pair of straight quotes, \"...\""));
        } else if (text.contains("(")) {
            return Optional.of(Flaw.useless("the name of a function has no brackets or parameters; leave them out"));
        } else if (SEVERAL.matcher(text).find()) {
            return Optional.of(Flaw.useless("a name has no blanks or separators; make each pattern an entry of its own,"
                    + " as in [\"shop.Payroll.*\", \"shop.Staff.*\"]"));
        } else if (invisible.find()) {
            return Optional.of(Flaw.useless("it has the invisible character U+%04X; type it again"
                    .formatted(invisible.group().codePointAt(0))));
        } else if (text.endsWith(".")) {
            return Optional.of(Flaw.useless("it ends with a dot; '" + text + "*' matches all names that begin so"));
        }
        Matcher other = OTHER_SYNTAX.matcher(text);
        if (other.find()) {
            String why = "'" + other.group() + "' stands for itself; only * stands for other characters, as in"
                    + " shop.Payroll.*";
            return Optional.of(pattern.isExact() ? Flaw.doubtful(why) : Flaw.useless(why));
        }
        return Optional.empty();
    }

    private static Optional<String> doubt(String text) {
        if (text.contains("#") || text.contains("::")) {
            return Optional.of("a dot stands between class and method, as in shop.Payroll.pay");
        } else if (text.matches(PACKAGE + "\\p{Lu}[^.*]*Calls\\..*")) {
            return Optional.of("a function is named after the class of its method, not the generated class ...Calls");
        } else if (text.contains(".") && text.matches(PACKAGE + CLASS)) {
            return Optional.of("it looks like a class; '" + text + ".*' matches the functions of that class");
        } else if (text.matches(PACKAGE + CLASS + "\\." + CLASS + "\\..*")) {
            return Optional.of("a $ stands before the name of a nested class, as in shop.Staff$Payroll.*");
        }
        return Optional.empty();
    }

    /// Finds the name of an operation that needs another permission than the ones of its rule.
    static Optional<Flaw> ofOperation(Glob pattern, Rule rule) {
        Permission needed = Permission.toCall(pattern.text());
        return needed == Permission.CALL || rule.permissions().contains(needed)
                ? Optional.empty()
                : Optional.of(Flaw.doubtful("this operation is decided by 'permissions: [" + needed.text() + "]'"));
    }
}
