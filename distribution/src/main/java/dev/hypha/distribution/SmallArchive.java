package dev.hypha.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Makes the archive for `hypha run` from the files of the full one.
///
/// @param full that archive, before its manual is adapted and its notices are added
record SmallArchive(Path checkout, Path full) {
    private static final String JARS = "cli/src/main/resources/dev/hypha/cli/internal/run/program/command-jars.txt";

    private static final String FILES =
            "LICENSE|NOTICE|CHANGELOG\\.md|(bin|docs|samples/scripts|licenses/texts|lib/resolver)/.*"
                    + "|lib/launcher/([^/]*|help/runs?(\\..*)?)";

    void write(Path home) throws IOException {
        List<String> patterns = new ArrayList<>(List.of(FILES));
        for (String each : Files.readAllLines(checkout.resolve(JARS))) {
            if (!each.startsWith("#")) {
                patterns.add("lib/" + Pattern.quote(each.replace(':', '.')) + "-\\d.*");
            }
        }
        List<String> files;
        try (Stream<Path> all = Files.walk(full)) {
            files = all.filter(Files::isRegularFile)
                    .map(file -> full.relativize(file).toString().replace('\\', '/'))
                    .toList();
        }
        for (String pattern : patterns) {
            List<String> chosen = files.stream()
                    .filter(Pattern.compile(pattern).asMatchPredicate())
                    .toList();
            if (chosen.isEmpty()) {
                throw new IllegalStateException("the full archive has no " + pattern + "; correct " + JARS);
            }
            for (String each : chosen) {
                Files.createDirectories(home.resolve(each).getParent());
                Files.copy(full.resolve(each), home.resolve(each), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        Files.copy(checkout.resolve("distribution/src/small/README.md"), home.resolve("README.md"));
        Files.writeString(home.resolve("lib/launcher/small"), "This archive has only hypha run and hypha runs.\n");
        Files.writeString(home.resolve("licenses/notices.md"), noticesFor(home));
    }

    /// The sections that concern one of its jars.
    private String noticesFor(Path home) throws IOException {
        List<String> names;
        try (Stream<Path> all = Files.walk(home.resolve("lib"))) {
            names = all.map(file -> "## " + file.getFileName()).toList();
        }
        return Stream.of(Files.readString(full.resolve("licenses/notices.md")).split("(?m)^(?=## )"))
                .filter(section -> !section.startsWith("## ")
                        || names.stream()
                                .anyMatch(name -> name.startsWith(
                                        section.lines().findFirst().orElseThrow())))
                .collect(Collectors.joining());
    }
}
