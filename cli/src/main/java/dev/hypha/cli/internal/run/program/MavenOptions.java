package dev.hypha.cli.internal.run.program;

import dev.hypha.cli.internal.run.report.LaunchException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What the user's variables say about Maven.
record MavenOptions(Map<String, String> environment) {
    static final boolean ON_WINDOWS = File.separatorChar == '\\';

    private static final Pattern FOR_DOWNLOADS =
            Pattern.compile("(https?\\.|socks|javax?\\.net\\.|aether\\.).*|maven\\.repo\\.local|user\\.home");

    /// The `mvn` of the `PATH`, or else of `MAVEN_HOME`.
    Optional<Path> installed() {
        String path = environment.getOrDefault("PATH", environment.getOrDefault("Path", ""));
        return Stream.concat(
                        Stream.of(path.split(File.pathSeparator, -1)),
                        Stream.ofNullable(environment.get("MAVEN_HOME")).map(home -> home + "/bin"))
                .filter(folder -> !folder.isEmpty())
                .map(folder -> new File(folder, ON_WINDOWS ? "mvn.cmd" : "mvn"))
                .filter(file -> file.isFile() && file.canExecute())
                .map(file -> file.toPath().toAbsolutePath())
                .findFirst();
    }

    /// The lines of a request with which the resolver finds the same settings as `mvn`. Later ones win.
    List<String> forResolver() throws IOException {
        List<String> lines = new ArrayList<>();
        Optional<Path> maven = installed();
        if (maven.isPresent()) {
            lines.add("global-settings "
                    + maven.get()
                            .toRealPath()
                            .resolveSibling("../conf/settings.xml")
                            .normalize());
        }
        System.getProperties().stringPropertyNames().stream()
                .filter(FOR_DOWNLOADS.asMatchPredicate())
                .sorted()
                .forEach(name -> lines.add("property " + name + "=" + System.getProperty(name)));
        String options = environment.getOrDefault("MAVEN_OPTS", "") + " " + environment.getOrDefault("MAVEN_ARGS", "");
        String before = "";
        for (String word : options.split("\\s+|(?<=-settings)=", -1)) {
            if (before.equals("-s") || before.equals("--settings")) {
                lines.add("settings " + existing(word));
            } else if (before.equals("-gs") || before.equals("--global-settings")) {
                lines.add("global-settings " + existing(word));
            } else if (word.equals("-o") || word.equals("--offline")) {
                lines.add("offline true");
            } else if (word.matches("-D[^=].*")) {
                lines.add("property " + word.substring(2) + (word.contains("=") ? "" : "=true"));
            }
            before = word;
        }
        return lines;
    }

    /// The resolver would go on without the file, and so past its mirrors.
    private static Path existing(String settings) {
        Path file = Path.of(settings).toAbsolutePath();
        if (!Files.isRegularFile(file)) {
            throw LaunchException.ofProgram("Maven's settings " + file + " do not exist; correct MAVEN_ARGS");
        }
        return file;
    }
}
