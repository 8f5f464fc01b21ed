package dev.hypha.cli.internal.run.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.run.report.LaunchException;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Lets a project's own Maven compile it, and tell its class path. It asks at each run, because only the build knows
/// what it depends on.
///
/// @param folder an absolute path
record MavenProject(Path folder, RunCache cache, PrintWriter progress, Map<String, String> environment) {
    private static final String GOAL = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath";

    /// Each module writes its class path beside its folder of classes, which tells where that is.
    private static final String ENDING = ".hypha-class-path";

    private static final int ERROR_LINES_MAX = 30;

    static boolean isIn(Path folder) {
        return Files.isRegularFile(folder.resolve("pom.xml"));
    }

    /// Returns all files for a folder that is no project.
    static List<Path> withoutTestsAndOutput(Path folder, List<Path> files) {
        return !isIn(folder)
                ? files
                : files.stream().filter(file -> !isTestOrOutput(folder, file)).toList();
    }

    private static boolean isTestOrOutput(Path project, Path file) {
        return upwardsFrom(file)
                .takeWhile(each -> each.startsWith(project))
                .anyMatch(each -> (file.startsWith(each.resolve("target")) || file.startsWith(each.resolve("src/test")))
                        && isIn(each));
    }

    private static Stream<Path> upwardsFrom(Path path) {
        Path parent = path.getParent();
        return Stream.concat(Stream.of(path), parent == null ? Stream.empty() : upwardsFrom(parent));
    }

    /// @throws LaunchException if the build fails, or has not exactly one class to run
    Application build(Optional<String> mainClass) throws IOException {
        List<Path> outputs = compile();
        Map<String, Path> candidates = new TreeMap<>();
        for (Path each : outputs) {
            if (mainClass.isEmpty()) {
                JarClasses.withMainMethod(cache.asJar(each)).forEach(name -> candidates.put(name, each));
            } else if (outputs.size() == 1
                    || Files.exists(each.resolve(mainClass.get().replace('.', '/') + ".class"))) {
                candidates.put(mainClass.get(), each);
            }
        }
        List<String> declared = elements(folder, "(?:exec\\.)?mainClass|start-class");
        if (declared.stream().anyMatch(candidates::containsKey)) {
            candidates.keySet().retainAll(declared);
        }
        if (candidates.size() != 1) {
            throw LaunchException.ofProgram(
                    candidates.isEmpty()
                            ? "the build of " + folder + " makes no class " + mainClass.orElse("with a main method")
                                    + "; add it below src/main/java"
                            : folder + " has main methods in " + String.join(", ", candidates.keySet())
                                    + "; choose one with --main");
        }
        Map.Entry<String, Path> chosen = candidates.entrySet().iterator().next();
        List<Path> libraries = Stream.of(Files.readString(Path.of(chosen.getValue() + ENDING))
                        .strip()
                        .split(File.pathSeparator, -1))
                .filter(each -> each.endsWith(".jar") || Files.isDirectory(Path.of(each)))
                .filter(each -> !each.isEmpty())
                .map(Path::of)
                .toList();
        return new Application(chosen.getValue(), libraries, Optional.of(chosen.getKey()));
    }

    /// Returns the project's folders of classes: one, or one for each of its modules.
    private List<Path> compile() throws IOException {
        Path top = elements(folder, "module").isEmpty() ? topOfBuild() : folder;
        List<String> command = new ArrayList<>(maven(top));
        progress.println("hypha: building " + folder + " with " + command.getLast());
        progress.flush();
        command.addAll(List.of(
                "-B",
                "-Dstyle.color=never",
                "compile",
                GOAL,
                "-DincludeScope=runtime",
                "-DoutputEncoding=UTF-8",
                "-Dmdep.regenerateFile=true",
                "-Dmdep.outputFile=${project.build.outputDirectory}" + ENDING));
        if (!top.equals(folder)) {
            command.addAll(List.of("-pl", top.relativize(folder).toString(), "-am"));
        }
        List<String> log = run(command, top);
        List<Path> outputs = Pattern.compile("Wrote classpath file '(.*)" + Pattern.quote(ENDING))
                .matcher(String.join("\n", log))
                .results()
                .map(found -> Path.of(found.group(1)))
                .toList();
        if (outputs.isEmpty()) { // the user's options have -q
            outputs = List.of(folder.resolve("target/classes"));
        }
        return (top.equals(folder) ? outputs.stream() : Stream.of(outputs.getLast()))
                .filter(each -> Files.isDirectory(each) && Files.exists(Path.of(each + ENDING)))
                .toList();
    }

    private List<String> run(List<String> command, Path top) {
        List<String> log = new ArrayList<>();
        try {
            int exitCode = new BuildTool(command, top, environment).run("", line -> {
                log.add(line);
                if (line.contains("Downloading from ") && line.endsWith(".jar")) {
                    progress.println("hypha: downloading " + line.substring(line.lastIndexOf('/') + 1));
                    progress.flush();
                }
            });
            if (exitCode == 0) {
                return log;
            }
        } catch (IOException e) {
            log.add(e.toString());
        }
        List<String> errors = log.stream()
                .filter(line -> line.contains("[ERROR]"))
                .takeWhile(line -> !line.contains("To see the full stack trace"))
                .filter(line -> !line.strip().endsWith("[ERROR]"))
                .distinct()
                .limit(ERROR_LINES_MAX)
                .toList();
        (errors.isEmpty() ? log.subList(Math.max(0, log.size() - ERROR_LINES_MAX), log.size()) : errors)
                .forEach(progress::println);
        boolean lacksHypha = errors.stream().anyMatch(line -> line.contains(HyphaModules.GROUP + ":"));
        throw LaunchException.ofProgram("Maven cannot build " + folder + "; "
                + (lacksHypha
                        ? "run 'hypha install', so that it finds Hypha's modules"
                        : "correct what it reports above"));
    }

    /// A module is built from the top, so that it finds the modules beside it.
    private Path topOfBuild() throws IOException {
        Path top = folder;
        for (Path above : upwardsFrom(folder).skip(1).filter(MavenProject::isIn).toList()) {
            if (elements(above, "module").stream()
                    .map(name -> above.resolve(name).normalize())
                    .anyMatch(top::equals)) {
                top = above;
            }
        }
        return top;
    }

    private static List<String> elements(Path project, String names) throws IOException {
        String pom = new String(Files.readAllBytes(project.resolve("pom.xml")), UTF_8).replaceAll("(?s)<!--.*?-->", "");
        return Pattern.compile("<(?:" + names + ")>([^<]+)<")
                .matcher(pom)
                .results()
                .map(found -> found.group(1).strip())
                .toList();
    }

    private List<String> maven(Path top) {
        for (Path each : List.of(top, folder)) {
            Path wrapper = each.resolve(MavenOptions.ON_WINDOWS ? "mvnw.cmd" : "mvnw");
            if (Files.isRegularFile(wrapper)) { // one from a zip file has lost its mode
                return Files.isExecutable(wrapper) ? List.of(wrapper.toString()) : List.of("sh", wrapper.toString());
            }
        }
        return List.of(new MavenOptions(environment)
                .installed()
                .orElseThrow(
                        () -> LaunchException.ofProgram(
                                folder
                                        + " has a pom.xml, but no mvnw, and the PATH has no mvn; install Maven, or run target/classes with --class-path"))
                .toString());
    }
}
