package dev.hypha.cli.internal.run.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the sources that a file uses, where `java Job.java` finds them: beside it, and in the folders of packages.
///
/// It goes by names, because javac runs no annotation processor on what it finds in a source path, and would not
/// look for `PricesCalls` in `Prices.java`.
final class NeighbourSources {
    private static final Pattern NO_CODE = Pattern.compile(
            "//[^\\n]*|/\\*.*?\\*/|\"\"\".*?(?<!\\\\)\"\"\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'\\\\?.'", Pattern.DOTALL);
    private static final Pattern NAME = Pattern.compile("[\\p{javaJavaIdentifierPart}.]+");
    private static final Set<String> DECLARING = Set.of("class", "interface", "enum", "record");

    private final Map<Path, Set<String>> listings = new HashMap<>();

    private NeighbourSources() {}

    /// Returns the given files, and then the others.
    static List<Path> addTo(List<Path> given) throws IOException {
        NeighbourSources search = new NeighbourSources();
        List<Path> sources = new ArrayList<>(given);
        Set<Path> known = new HashSet<>();
        for (Path each : given) {
            known.add(each.toRealPath());
        }
        for (int next = 0; next < sources.size(); next++) {
            for (Path each : search.namedIn(sources.get(next).toAbsolutePath().normalize())) {
                if (Files.isRegularFile(each) && Files.isReadable(each) && known.add(each.toRealPath())) {
                    sources.add(each);
                }
            }
        }
        return sources;
    }

    private Set<Path> namedIn(Path source) throws IOException {
        Path folder = Objects.requireNonNull(source.getParent());
        Path root = folder;
        Set<Path> packages = new LinkedHashSet<>(List.of(folder));
        Set<String> names = new HashSet<>();
        Set<String> shadowed = new HashSet<>();
        Matcher words = NAME.matcher(
                NO_CODE.matcher(new String(Files.readAllBytes(source), UTF_8)).replaceAll(" "));
        for (String before = ""; words.find(); before = words.group()) {
            String word = words.group();
            names.add(word);
            if (before.equals("package") && folder.endsWith(word.replace('.', '/'))) {
                root = folder.resolve("../".repeat(word.split("\\.", -1).length))
                        .normalize();
            } else if (before.equals("import") && word.endsWith(".")) {
                packages.add(root.resolve(word.replace('.', '/')));
            } else if (before.equals("import") || DECLARING.contains(before)) {
                shadowed.add(word.substring(word.lastIndexOf('.') + 1));
            }
        }
        Set<Path> found = new TreeSet<>();
        for (String name : names) {
            String[] parts = name.split("\\.", -1);
            if (!shadowed.contains(parts[0])) {
                for (Path each : packages) {
                    addSource(each, parts[0], found);
                }
            }
            Path below = root;
            for (int next = 1; next < parts.length && listing(below).contains(parts[next - 1]); next++) {
                below = below.resolve(parts[next - 1]);
                addSource(below, parts[next], found);
            }
        }
        return found;
    }

    private void addSource(Path folder, String type, Set<Path> found) {
        if (listing(folder).contains(type + ".java")) {
            found.add(folder.resolve(type + ".java"));
        } else if (type.endsWith("Calls")) {
            addSource(folder, type.replaceFirst("(_.*)?Calls$", ""), found);
        }
    }

    private Set<String> listing(Path folder) {
        return listings.computeIfAbsent(
                folder,
                _ -> new HashSet<>(
                        List.of(Objects.requireNonNullElse(folder.toFile().list(), new String[0]))));
    }
}
