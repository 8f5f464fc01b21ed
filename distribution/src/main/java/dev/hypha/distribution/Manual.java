package dev.hypha.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Rewrites the copies of the manual and the samples, which were written for a checkout, so that they are right in the
/// archive.
final class Manual {
    static final String NOTE = "> Commands that begin with `./hypha` or `./mvnw` need a checkout of Hypha's sources.";

    private static final Pattern COMMANDS = Pattern.compile("readonly \\w*COMMANDS=['\"](.+)['\"]");
    private static final Pattern CHECKOUT = Pattern.compile("(?<![\\w.])\\./(hypha|mvnw)(?![-\\w/.])");
    private static final Pattern LINK = Pattern.compile("\\[([^\\]]+)]\\(([^)#:\\s]+)(#[^)]*)?\\)");

    private final Path checkout;
    private final Path home;
    private final Pattern command;

    Manual(Path checkout, Path home) throws IOException {
        this.checkout = checkout;
        this.home = home;
        String commands = commands(home.resolve("bin/hypha"))
                .replace("$MAIN_COMMANDS", commands(home.resolve("lib/launcher/commands.sh")));
        command =
                Pattern.compile("(?<![\\w.])\\./hypha(?=\\s+(" + commands.replace(' ', '|') + "|--help|--version)\\b)");
    }

    private static String commands(Path script) throws IOException {
        Matcher commands = COMMANDS.matcher(Files.readString(script));
        if (!commands.find()) {
            throw new IllegalStateException(script + " has no line that matches " + COMMANDS);
        }
        return commands.group(1);
    }

    void adapt() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(home)) {
            files = all.filter(file -> file.toString().matches(".*\\.(md|ya?ml|java|xml)"))
                    .toList();
        }
        for (Path file : files) {
            String text = Files.readString(file);
            String adapted = adapted(home.relativize(file), text);
            if (!adapted.equals(text)) {
                Files.writeString(file, adapted);
            }
        }
    }

    /// @param file its place in the archive, which is that in the checkout too
    String adapted(Path file, String text) {
        String adapted = command.matcher(text).replaceAll("bin/hypha");
        if (!file.toString().endsWith(".md")) {
            return adapted;
        }
        adapted = LINK.matcher(adapted).replaceAll(link -> Matcher.quoteReplacement(link(file, link)));
        return CHECKOUT.matcher(adapted).find() ? adapted.replaceFirst("\n", "\n\n" + NOTE + "\n") : adapted;
    }

    /// A link to something that only the checkout has becomes its path.
    private String link(Path file, MatchResult link) {
        Path target = file.resolveSibling(link.group(2)).normalize();
        return !Files.exists(home.resolve(target)) && Files.exists(checkout.resolve(target))
                ? link.group(1) + " (`" + target.toString().replace('\\', '/') + "` in Hypha's sources)"
                : link.group();
    }
}
