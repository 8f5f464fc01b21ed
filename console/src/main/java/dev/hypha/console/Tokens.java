package dev.hypha.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.console.internal.access.Authentication;
import dev.hypha.console.internal.access.Secrets;
import dev.hypha.security.pem.PemFiles;
import dev.hypha.spi.FileTrouble;
import dev.hypha.spi.internal.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The tokens of a console's users.
///
/// A file of tokens has a line for each: the user's name and the token's SHA-256. So the file contains no secret.
/// Deleting a line revokes its token.
public final class Tokens {
    private static final Pattern LINE =
            Pattern.compile("(" + Authentication.NAME + ")\\h+(?i:sha256):(\\p{XDigit}{64})");

    private Tokens() {}

    /// Makes a token.
    ///
    /// @return 192 random bits in hexadecimal
    public static String random() {
        return Secrets.newToken();
    }

    /// Makes a token, and adds its hash to a file.
    ///
    /// @param file created if it is missing
    /// @param user the holder of the token
    /// @return the token, which is stored nowhere
    /// @throws IllegalArgumentException `HYP-API-009` if the name or the file is invalid
    public static String add(Path file, String user) {
        String token = random();
        String line = checked(user) + " sha256:" + Secrets.hash(token) + "\n";
        String before =
                Files.exists(file) ? text(file) : "# Users of a Hypha console. Delete a line to revoke its token.";
        var unusedButValid = parse(file, before);
        PemFiles.write(file, before.stripTrailing() + "\n" + line);
        return token;
    }

    static String checked(String user) {
        if (!Authentication.NAME.matcher(user).matches()) {
            throw new IllegalArgumentException("HYP-API-009 " + Authentication.NAME_RULE + ", was '" + user + "'");
        }
        return user;
    }

    /// Reads the names of users, by the hashes of their tokens.
    static Map<String, String> read(Path file) {
        return parse(file, text(file));
    }

    private static Map<String, String> parse(Path file, String text) {
        Map<String, String> users = new HashMap<>();
        List<String> lines =
                text.lines().map(line -> line.replaceFirst("#.*", "").strip()).toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher line = LINE.matcher(lines.get(i));
            if (line.matches()) {
                users.put(line.group(2).toLowerCase(Locale.ROOT), line.group(1));
            } else if (!lines.get(i).isEmpty()) { // not quoted, because it may be a token
                throw new IllegalArgumentException("HYP-API-009 line " + (i + 1) + " of " + file
                        + " is not 'USER sha256:HASH'; delete it, and add users with 'hypha console token'");
            }
        }
        return users;
    }

    private static String text(Path file) {
        try {
            return new String(TextFiles.utf8(Files.readAllBytes(file)), UTF_8);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "HYP-API-009 the tokens cannot be read: " + FileTrouble.of(e)
                            + "; 'hypha console token' makes the file",
                    e);
        }
    }
}
