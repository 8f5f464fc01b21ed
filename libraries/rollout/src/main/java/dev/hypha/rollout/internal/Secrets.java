package dev.hypha.rollout.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Hides values whose names suggest a secret, in what rollouts print and store as events.
final class Secrets {
    static final String HIDDEN = "***";

    private static final String NAME = "passw(?:or)?d|passphrase|(?<![a-z])pass(?![a-z])|pwd|secret|token|credential"
            + "|authorization|(?:api|access|account|private|signing|encryption|licen[cs]e)[._-]?key";
    private static final Pattern KEY = Pattern.compile("(?i)" + NAME);
    private static final Pattern QUERY = Pattern.compile("(?i)([?&;](?:[\\w.-]{0,40}(?:" + NAME
            + "|signature)[\\w.-]{0,40}|key|sig|auth|code)=)[^&\\s\"']*[^&\\s\"',;:]");
    private static final Pattern USER = Pattern.compile("(://[^/\\s:@]{0,100}:)[^/\\s@]{1,200}@");
    private static final Pattern ENTRY = Pattern.compile("(?i)((?:" + NAME
            + ")[\\w.-]{0,40}+[\"']?+(?:\\s*+[=:>]\\s*+|\\s++))(\"(?:[^\"\\\\]++|\\\\.){0,500}+\"|.*+)");

    private Secrets() {}

    static boolean isSecret(String key) {
        return KEY.matcher(key).find();
    }

    static String hideInAddresses(String text) {
        return USER.matcher(QUERY.matcher(text).replaceAll("$1" + HIDDEN)).replaceAll("$1" + HIDDEN + "@");
    }

    /// Hides the secrets of a document of any format, and keeps the number of its lines.
    static List<String> hideInLines(List<String> lines) {
        List<String> shown = new ArrayList<>();
        int hiddenBelow = Integer.MAX_VALUE; // the indentation of a secret's key
        boolean continues = false;
        boolean inPrivateKey = false;
        for (String line : lines) {
            int indent = line.length() - line.stripLeading().length();
            boolean isPart = continues || inPrivateKey || (!line.isBlank() && indent > hiddenBelow);
            Matcher entry = ENTRY.matcher(line);
            boolean hasSecret = entry.find();
            if (!isPart && !line.isBlank()) {
                hiddenBelow = hasSecret || isSecret(line) ? indent : Integer.MAX_VALUE;
            }
            continues = (isPart || hasSecret) && line.endsWith("\\");
            boolean beginsKey = line.contains("-----BEGIN") && line.contains("PRIVATE KEY");
            inPrivateKey = (inPrivateKey || beginsKey) && !line.contains("-----END");
            shown.add(
                    isPart || beginsKey
                            ? line.substring(0, indent) + HIDDEN
                            : hideInAddresses(
                                    entry.replaceAll(found -> found.group(2).isEmpty() ? "$1" : "$1" + HIDDEN)));
        }
        return shown;
    }
}
