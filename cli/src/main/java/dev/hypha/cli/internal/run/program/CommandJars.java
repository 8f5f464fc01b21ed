package dev.hypha.cli.internal.run.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Chooses those of Hypha's jars with which `hypha run` works on another machine.
public final class CommandJars {
    /// The SDK loads the second by its name, for the role of a pod.
    private static final List<String> BUCKET_CLASSES =
            List.of("dev/hypha/storage/s3/S3Storage.class", "software/amazon/awssdk/services/sts/StsClient.class");

    private static final String CONSOLE_CLASS = "dev/hypha/console/Console.class";

    private CommandJars() {}

    /// Those of the small archive, which `command-jars.txt` lists.
    ///
    /// @return each jar with a name by which [WorkerJars] knows it in any folder
    public static Map<Path, String> ofCommand(RunCache cache) throws IOException {
        return choose(List.of(), cache);
    }

    /// The same, with those that a program names.
    ///
    /// @param namesBuckets whether its command line does
    /// @param hasConsole whether the run serves one
    public static Map<Path, String> with(Program program, boolean namesBuckets, boolean hasConsole, RunCache cache)
            throws IOException {
        boolean usesBuckets =
                namesBuckets || JarClasses.hasText(cache.asJar(program.jars().getFirst()), "s3://");
        List<String> classes = new ArrayList<>(usesBuckets ? BUCKET_CLASSES : List.of());
        if (hasConsole) {
            classes.add(CONSOLE_CLASS);
        }
        return choose(WorkerJars.entriesOf(program, classes, cache), cache);
    }

    private static Map<Path, String> choose(List<Path> more, RunCache cache) throws IOException {
        Set<String> listed = listed();
        Map<Path, String> jars = new LinkedHashMap<>();
        for (Path each : HyphaModules.classPath().filter(Files::exists).toList()) {
            String name = nameOf(each);
            if (more.contains(each) || listed.contains(name.replaceFirst("-\\d.*", ""))) {
                jars.put(cache.asJar(each), name);
            }
        }
        return jars;
    }

    /// In a checkout, a module is a folder called `classes`.
    private static String nameOf(Path entry) {
        String name = String.valueOf(entry.getFileName());
        return HyphaModules.moduleIn(entry)
                .findFirst()
                .filter(_ -> !name.startsWith(HyphaModules.GROUP))
                .map(module -> HyphaModules.GROUP + "." + module + "-0.jar")
                .orElse(name);
    }

    /// How the names begin: with the group in the archive, and without it in Maven's repository.
    private static Set<String> listed() throws IOException {
        try (InputStream list = Objects.requireNonNull(CommandJars.class.getResourceAsStream("command-jars.txt"))) {
            return new String(list.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .flatMap(line -> line.startsWith(HyphaModules.GROUP)
                            ? Stream.of(line.replace(':', '.'))
                            : Stream.of(line.replace(':', '.'), line.substring(line.indexOf(':') + 1)))
                    .collect(Collectors.toSet());
        }
    }
}
