package dev.hypha.cli.internal.run.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// What the comments of JBang say in a program's sources.
///
/// @param sources the given files, and then those of `//SOURCES`
/// @param dependencies the words of `//DEPS`
/// @param repositories the words of `//REPOS`
record ScriptLines(List<Path> sources, List<String> dependencies, List<String> repositories) {
    static final ScriptLines NONE = new ScriptLines(List.of(), List.of(), List.of());

    static ScriptLines of(List<Path> given) throws IOException {
        List<Path> sources = new ArrayList<>(given);
        Set<Path> known = new HashSet<>();
        for (Path each : given) {
            known.add(each.toRealPath());
        }
        List<String> dependencies = new ArrayList<>();
        List<String> repositories = new ArrayList<>();
        for (int next = 0; next < sources.size(); next++) {
            Path source = sources.get(next);
            for (String line :
                    new String(Files.readAllBytes(source), UTF_8).lines().toList()) {
                dependencies.addAll(wordsAfter("//DEPS", line));
                repositories.addAll(wordsAfter("//REPOS", line));
                for (String pattern : wordsAfter("//SOURCES", line)) {
                    for (Path each : matching(source, pattern)) {
                        if (known.add(each.toRealPath())) {
                            sources.add(each);
                        }
                    }
                }
            }
        }
        return new ScriptLines(sources, dependencies, repositories);
    }

    private static List<String> wordsAfter(String tag, String line) {
        return line.startsWith(tag) && line.length() > tag.length() && Character.isWhitespace(line.charAt(tag.length()))
                ? words(line.substring(tag.length()).replaceFirst("\\s//.*", ""))
                : List.of();
    }

    /// Splits at whitespace, semicolons and commas, except the comma of a range such as `[1,2)`.
    static List<String> words(String text) {
        return Stream.of(text.split("[\\s;]+|,(?![\\w.-]*[\\])]|[\\[(])", -1))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /// Finds none for a wrong name; the compiler then says what is missing.
    private static List<Path> matching(Path source, String pattern) throws IOException {
        int star = pattern.indexOf('*');
        if (pattern.contains("://")) {
            return List.of();
        } else if (star < 0) {
            return Stream.of(source.resolveSibling(pattern))
                    .filter(ScriptLines::isSource)
                    .toList();
        }
        int start = pattern.lastIndexOf('/', star) + 1;
        Path folder = source.toAbsolutePath()
                .resolveSibling(pattern.substring(0, start))
                .normalize();
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        String glob =
                pattern.substring(start).replaceAll("[\\[{\\\\]", "\\\\$0").replace("**/", "{**/,}");
        PathMatcher matcher = folder.getFileSystem().getPathMatcher("glob:" + glob);
        try (Stream<Path> all =
                Files.walk(folder, glob.contains("**") ? Integer.MAX_VALUE : glob.split("/", -1).length)) {
            return all.filter(each -> isSource(each) && matcher.matches(folder.relativize(each)))
                    .sorted()
                    .toList();
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    private static boolean isSource(Path file) {
        return file.toString().endsWith(".java") && Files.isRegularFile(file);
    }
}
