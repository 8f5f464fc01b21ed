package dev.hypha.rollout.internal;

import dev.hypha.text.Options;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/// The addresses, functions and nodes that plans may use. Steps act with the rights of the driver's process, so
/// whoever can submit a plan could otherwise write any of its files.
///
/// A pattern allows what it matches and everything below it. `*` stands for any text without a slash, and alone for
/// everything.
public final class AllowList {
    private static final int ADDRESS_LENGTH_MAX = 500;
    private static final String FILE = "file:";

    private final List<String> typed;
    private final List<Pattern> patterns;

    public AllowList(List<String> typed) {
        this.typed = List.copyOf(typed);
        this.patterns =
                typed.stream().map(AllowList::normal).map(AllowList::compile).toList();
    }

    private static String normal(String pattern) {
        return pattern.strip().replaceFirst("^(file:)?/+", FILE + "/").replaceFirst("/+$", "");
    }

    private static Pattern compile(String normal) {
        return Pattern.compile(Pattern.quote(normal).replace("*", "\\E[^/]*\\Q") + "(/.*)?");
    }

    private boolean allows(String subject) {
        return patterns.stream().anyMatch(pattern -> pattern.matcher(subject).matches());
    }

    /// Checks a subject against the patterns, and then against the [StepRights] of the plan's owner.
    void check(Options options, String key, String subject) {
        if (!allows(subject)) {
            options.problem(key, "uses " + subject + refusal());
        } else {
            StepRights.current()
                    .flatMap(rights -> refusal(rights, subject))
                    .ifPresent(why -> options.problem(key, "is refused: HYP-AUTH-001 " + why));
        }
    }

    /// A function is decided by the node that runs it.
    private static Optional<String> refusal(StepRights rights, String subject) {
        String rest = subject.substring(subject.indexOf(':') + 1);
        if (subject.equals("nodes")) {
            return rights.refusalToDrain();
        } else if (subject.startsWith(FILE) || subject.startsWith("token:")) {
            return rights.refusalToUse(asRulesSeeIt(rest));
        }
        return subject.startsWith("function:") ? Optional.empty() : rights.refusalToUse(subject);
    }

    private static String asRulesSeeIt(String file) {
        try {
            return followLinks(new File(file).toPath().toAbsolutePath()).toUri().getPath();
        } catch (IOException | InvalidPathException e) {
            return file; // the step will fail for the same reason
        }
    }

    private String refusal() {
        return ", but rollout.allow of the driver has only " + typed + "; add it there";
    }

    /// Follows the symbolic links of a file, which need not exist, and throws if they leave what is allowed.
    Path realPath(Path file) throws IOException {
        Path real = followLinks(file);
        String subject = FILE + real.toUri().getPath();
        if (real.equals(file) || allows(subject)) {
            return real;
        }
        // The folder that a pattern names may itself be reached through a link.
        for (String each : typed) {
            String pattern = normal(each);
            int end = pattern.contains("*") ? pattern.lastIndexOf('/', pattern.indexOf('*')) : pattern.length();
            if (pattern.startsWith(FILE) && end > FILE.length()) {
                // File, unlike Path, reads /C:/data on Windows.
                Path folder = followLinks(new File(pattern.substring(FILE.length(), end)).toPath());
                if (compile(normal(folder.toUri().getPath()) + pattern.substring(end))
                        .matcher(subject)
                        .matches()) {
                    return real;
                }
            }
        }
        throw new IOException(file + " leads through a symbolic link to " + real + refusal());
    }

    private static Path followLinks(Path file) throws IOException {
        if (Files.exists(file)) {
            return file.toRealPath();
        }
        if (file.endsWith("..")) {
            throw new IOException(file + " leads through a folder that does not exist");
        }
        if (Files.isSymbolicLink(file) && Files.notExists(file)) { // a loop of links neither exists nor is missing
            return followLinks(file.resolveSibling(Files.readSymbolicLink(file)));
        }
        Path parent = file.getParent();
        return parent == null ? file : followLinks(parent).resolve(Objects.requireNonNull(file.getFileName()));
    }

    /// Reads an address in its normal form, and checks it.
    Optional<URI> address(Options options, String key, String text) {
        try {
            URI uri = new File(text).isAbsolute() ? Path.of(text).toUri() : new URI(text.replace(" ", "%20"));
            String path = Objects.requireNonNullElse(uri.getPath(), "");
            String authority =
                    Objects.requireNonNullElse(uri.getRawAuthority(), "").toLowerCase(Locale.ROOT);
            if (authority.contains("@")) {
                options.problem(
                        key,
                        "must not contain a user or password, because plans are stored and shown; use rollout.token-file");
                return Optional.empty();
            } else if (uri.isAbsolute()
                    && !uri.isOpaque()
                    && text.length() <= ADDRESS_LENGTH_MAX
                    && !path.matches("(?s).*(/\\.\\.(/.*|;.*)?|\\\\.*)")) {
                String start =
                        uri.getScheme().toLowerCase(Locale.ROOT) + (authority.isEmpty() ? ":" : "://" + authority);
                check(options, key, start + uri.normalize().getPath());
                return Optional.of(new URI(start
                        + uri.normalize().getRawPath()
                        + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery())));
            }
        } catch (URISyntaxException | InvalidPathException e) {
            // reported below
        }
        if (!text.isEmpty()) {
            options.problem(
                    key,
                    "must be a whole address without '..', such as http://host:8080/config or /etc/shop/app.properties, was '"
                            + Texts.cut(text, 100) + "'");
        }
        return Optional.empty();
    }
}
