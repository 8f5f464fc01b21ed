package dev.hypha.cli.internal.classpath;

import dev.hypha.cluster.HyphaRelease;
import dev.hypha.spi.internal.JarVersions;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/// Does for `hypha.cmd` what the script `hypha` does itself, because `cmd.exe` cannot change arguments without damaging
/// their quotes: takes out the options for the class path, and chooses the program.
public final class WindowsStart {
    private static final Map<String, String> PROPERTIES_BY_OPTION =
            Map.of("--class-path", ClassPathCheck.GIVEN, "--class-path-first", ClassPathCheck.FIRST);
    private static final Map<String, String> SAMPLES = Map.of(
            "quickstart",
            "dev.hypha.samples.quickstart.Quickstart",
            "sample",
            "dev.hypha.samples.Samples",
            "dev",
            "dev.hypha.samples.dev.Dev");

    private WindowsStart() {}

    /// Runs a command.
    ///
    /// @param arguments as the user has typed them
    public static void main(String[] arguments) throws ReflectiveOperationException {
        Path home = Path.of(System.getProperty("hypha.home", ""));
        System.setProperty(ClassPathCheck.AFTER, jarsIn(home.resolve("functions")));
        Path engine = home.resolve("add-ons", "ledger-hiero", "lib");
        if (Files.isDirectory(engine)) {
            System.setProperty("hypha.ledger.engine", jarsIn(engine));
        }
        List<String> words = withoutClassPath(List.of(arguments), System.getProperties());
        @Nullable String sample = words.isEmpty() ? null : SAMPLES.get(words.getFirst());
        if (words.equals(List.of("--version")) || words.equals(List.of("-V"))) {
            System.out.println("hypha "
                    + JarVersions.read(WindowsStart.class
                                    .getClassLoader()
                                    .getResource(JarVersions.resource("dev.hypha", "cli")))
                            .orElse(""));
            System.out.println("release " + HyphaRelease.current().text());
        } else if (sample == null) {
            ClassPathCheck.run("dev.hypha.cli.Main", words.toArray(String[]::new));
        } else {
            words.set(0, sample);
            ClassPathCheck.main(words.toArray(String[]::new));
        }
    }

    private static String jarsIn(Path folder) {
        return folder + File.separator + "*";
    }

    /// Moves the values of the options into properties.
    static List<String> withoutClassPath(List<String> arguments, Properties properties) {
        if (arguments.indexOf("run") == 0) { // it reads the option itself, and only before the program
            return arguments;
        }
        List<String> others = new ArrayList<>();
        for (Iterator<String> words = arguments.iterator(); words.hasNext(); ) {
            String word = words.next();
            String[] parts = word.split("=", 2);
            @Nullable String property = PROPERTIES_BY_OPTION.get(parts[0]);
            if (property == null || others.contains("--") || (parts.length == 1 && !words.hasNext())) {
                others.add(word);
            } else {
                properties.merge(
                        property,
                        parts.length == 2 ? parts[1] : words.next(),
                        (some, more) -> some + File.pathSeparator + more);
            }
        }
        return others;
    }
}
