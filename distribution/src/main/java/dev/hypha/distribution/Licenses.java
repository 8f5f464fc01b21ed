package dev.hypha.distribution;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// Writes `licenses/README.md` from the POMs of the jars in `lib`, copies their own licence files beside it, and adds
/// their notices to `NOTICE`. The build fails if a jar needs something that nobody has written down.
final class Licenses {
    private static final String SOURCES = "distribution/src/home/licenses";
    private static final Pattern LEGAL = Pattern.compile("(?i)(?!.*\\.class$).*(licen[sc]e|notice|copying)[^/]*");
    private static final Pattern NOTICE = Pattern.compile("(.*/)?NOTICE[^/]*");
    private static final Pattern FOREIGN_CODE =
            Pattern.compile(".*\\.(so|dll|dylib|jnilib)|.*/(shaded?|thirdparty|repackaged)/.*\\.class");
    /// These ask for the name of the copyright's holder, which their common text lacks.
    private static final Pattern NAMES_HOLDER = Pattern.compile("MIT|BSD.*");

    private static final String HEAD = """
            # Licences

            Hypha and its jars `lib/dev.hypha.*` are under the [Apache License 2.0](../LICENSE). The build has made this
            page from the other jars in `lib`. [NOTICE](../NOTICE) has their notices.

            The web console contains JavaScript of others: [its list and licences](console.txt).

            | jar in `lib` | library | licences | its own files, and more |
            |---|---|---|---|
            """;

    private final Path home;
    private final Path folder;
    private final List<String> headings;
    private final List<String> problems = new ArrayList<>();
    /// The jars by the text of their notice.
    private final Map<String, List<String>> notices = new LinkedHashMap<>();

    Licenses(Path home) throws IOException {
        this.home = home;
        folder = home.resolve("licenses");
        headings = Files.readAllLines(folder.resolve("notices.md")).stream()
                .filter(line -> line.startsWith("## "))
                .map(line -> line.substring("## ".length()))
                .toList();
    }

    /// A line of the list that `licenses.ftl` makes.
    ///
    /// @param jar the name of its jar, without a classifier and the ending
    /// @param name its name for people
    /// @param address its home page
    /// @param licenses the names of their files in `texts`
    private record Library(String jar, String name, String address, List<String> licenses) {
        static Library parse(String line) {
            List<String> parts = List.of(line.split("\t", -1));
            return new Library(parts.get(0), parts.get(1), parts.get(2), parts.subList(3, parts.size()));
        }

        boolean isIn(String file) {
            return file.equals(jar + ".jar") || file.startsWith(jar + "-");
        }
    }

    void write(Path... lists) throws IOException {
        List<Library> libraries = new ArrayList<>();
        for (Path list : lists) {
            Files.readAllLines(list).stream()
                    .filter(line -> !line.isBlank())
                    .map(Library::parse)
                    .forEach(libraries::add);
        }
        Map<String, Path> paths = new TreeMap<>();
        try (Stream<Path> files = Files.walk(home.resolve("lib"))) {
            files.forEach(file -> paths.put(String.valueOf(file.getFileName()), file));
        }
        List<String> jars = paths.keySet().stream()
                .filter(name -> name.endsWith(".jar") && !name.startsWith("dev.hypha."))
                .toList();
        // An add-on has no console.
        StringBuilder page = new StringBuilder(
                Files.exists(folder.resolve("console.txt")) ? HEAD : HEAD.replaceFirst("The web console.*\n", ""));
        for (String jar : jars) {
            Library library = libraries.stream()
                    .filter(each -> each.isIn(jar))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException(jar + " is in lib, but not in " + List.of(lists)));
            page.append(row(jar, Objects.requireNonNull(paths.get(jar)), library));
        }
        headings.stream()
                .filter(heading -> jars.stream().noneMatch(jar -> jar.startsWith(heading)))
                .forEach(heading -> problems.add("no jar is left for the section " + heading + " of notices.md"));
        if (!problems.isEmpty()) {
            throw new IllegalStateException("correct " + SOURCES + ":\n" + String.join("\n", problems));
        }
        Files.writeString(folder.resolve("README.md"), page);
        StringBuilder all = new StringBuilder();
        notices.forEach((text, of) -> all.append("\n\n==== " + String.join("\n==== ", of) + "\n\n" + text + "\n"));
        Files.writeString(home.resolve("NOTICE"), all, StandardOpenOption.APPEND);
    }

    private String row(String jar, Path file, Library library) throws IOException {
        List<String> more = new ArrayList<>();
        boolean hasForeignCode = false;
        try (ZipFile zip = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                hasForeignCode |= FOREIGN_CODE.matcher(entry.getName()).matches();
                if (!entry.isDirectory() && LEGAL.matcher(entry.getName()).matches()) {
                    try (InputStream bytes = zip.getInputStream(entry)) {
                        more.add(copy(jar, entry.getName(), bytes.readAllBytes()));
                    }
                }
            }
        }
        List<String> sections = headings.stream().filter(jar::startsWith).toList();
        if (sections.isEmpty() && hasForeignCode) {
            problems.add(jar + " has native or relocated code: say in notices.md whose it is");
        }
        sections.forEach(heading -> more.add("[more](notices.md#" + heading.replace(".", "") + ")"));
        List<String> licenses = new ArrayList<>();
        for (String license : library.licenses()) {
            if (!Files.exists(folder.resolve("texts/" + license + ".txt"))) {
                problems.add(jar + " is under '" + license + "': add its text to texts, or its name to a licenseMerge"
                        + " of the POM");
            } else if (more.isEmpty() && NAMES_HOLDER.matcher(license).matches()) {
                problems.add(jar + " has no licence file: name the holder of its copyright in notices.md");
            }
            licenses.add("[" + license + "](texts/" + license + ".txt)");
        }
        String name =
                library.address().isEmpty() ? library.name() : "[" + library.name() + "](" + library.address() + ")";
        return "| `" + jar + "` | " + name + " | " + String.join(", ", licenses) + " | " + String.join(", ", more)
                + " |\n";
    }

    /// Copies a file of a jar, and returns a link to it.
    private String copy(String jar, String entry, byte[] bytes) throws IOException {
        // Without folders, because LICENSE and license are one name on some file systems.
        String name = entry.replace('/', '_');
        Files.write(
                Files.createDirectories(folder.resolve("jars/" + jar + ".d")).resolve(name), bytes);
        if (NOTICE.matcher(entry).matches()) {
            notices.computeIfAbsent(new String(bytes, StandardCharsets.UTF_8).strip(), _ -> new ArrayList<>())
                    .add(jar + ": " + entry);
        }
        return "[" + entry.substring(entry.lastIndexOf('/') + 1) + "](jars/" + jar + ".d/" + name + ")";
    }
}
