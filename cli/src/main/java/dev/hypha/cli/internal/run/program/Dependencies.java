package dev.hypha.cli.internal.run.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cli.internal.classpath.ClassPathEntry;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.spi.internal.AtomicFiles;
import dev.hypha.spi.internal.Digest;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Finds the jars for `//DEPS` and `--deps`. It keeps the resolver's answer, so a second run does not start that.
record Dependencies(RunCache cache, PrintWriter progress, Map<String, String> environment) {
    /// For snapshots and ranges, as in Maven.
    private static final Duration UPDATE_INTERVAL = Duration.ofDays(1);

    private static final Pattern PROPERTY = Pattern.compile("\\$\\{([^}:]+)(?::([^}]*))?}");
    private static final String CENTRAL = "central=https://repo.maven.apache.org/maven2";
    private static final Map<String, String> SHORT_NAMES = Map.of(
            "central",
            CENTRAL,
            "mavencentral",
            CENTRAL,
            "google",
            "google=https://maven.google.com",
            "jitpack",
            "jitpack=https://jitpack.io");

    /// @param options the values of `--deps`, whose versions win over the script's
    /// @param classPath jars that replace libraries of the script
    List<Path> resolve(List<String> options, ScriptLines script, Collection<Path> classPath) throws IOException {
        Collection<Coordinates> libraries = missing(options, script, classPath);
        if (libraries.isEmpty()) {
            return List.of();
        }
        List<String> request = new ArrayList<>(new MavenOptions(environment).forResolver());
        libraries.forEach(each -> request.add("library " + each.withoutVersion() + ":" + each.version()));
        script.repositories().forEach(each -> request.add("repository " + repository(expand(each))));
        HyphaModules.names().forEach(each -> request.add("provided " + HyphaModules.GROUP + ":" + each));
        request.add("provided org.slf4j:slf4j-api"); // a program shares it with Hypha
        String text = String.join("\n", request);

        Path kept = cache.file(
                Digest.of(UTF_8.encode(text)), "libraries", file -> Files.writeString(file, ask(text, libraries)));
        boolean isWhole = jarsIn(kept).stream().allMatch(Files::exists);
        boolean isOld = libraries.stream().anyMatch(Coordinates::mayChange)
                && Files.getLastModifiedTime(kept)
                        .toInstant()
                        .plus(UPDATE_INTERVAL)
                        .isBefore(Instant.now());
        if (!isWhole || isOld) {
            try {
                AtomicFiles.publish(
                        Files.writeString(cache.newFolder().resolve("libraries"), ask(text, libraries)), kept);
            } catch (LaunchException e) {
                if (!isWhole) {
                    throw e;
                }
                progress.println("hypha: the libraries keep the versions of the last run: " + e.getMessage());
            }
        }
        return jarsIn(kept);
    }

    private static List<Path> jarsIn(Path answer) throws IOException {
        return Files.readAllLines(answer).stream().map(Path::of).toList();
    }

    private Collection<Coordinates> missing(List<String> options, ScriptLines script, Collection<Path> classPath)
            throws IOException {
        Map<String, Coordinates> libraries = new LinkedHashMap<>();
        for (String each : ScriptLines.words(String.join(" ", options))) {
            Coordinates library = Coordinates.parse(expand(each));
            libraries.putIfAbsent(library.withoutVersion(), library);
        }
        boolean anyIsGiven = false;
        for (String each : script.dependencies()) {
            Coordinates library = Coordinates.parse(expand(each));
            if (isInAny(library, classPath)) {
                anyIsGiven = true;
            } else {
                libraries.putIfAbsent(library.withoutVersion(), library);
            }
        }
        libraries
                .values()
                .removeIf(each -> each.group().equals(HyphaModules.GROUP)
                        && (each.isPom() || HyphaModules.names().contains(each.artifact())));
        boolean onlyTheirBoms = anyIsGiven
                && options.isEmpty()
                && libraries.values().stream()
                        .allMatch(each -> each.isPom() && each.artifact().matches(".*(bom|dependencies)"));
        return onlyTheirBoms ? List.of() : libraries.values();
    }

    private static boolean isInAny(Coordinates library, Collection<Path> jars) throws IOException {
        for (Path each : jars) {
            if (library.isIn(each)) {
                return true;
            }
        }
        return false;
    }

    /// Replaces `${property}` and `${env.VARIABLE}`, which may have a default after a colon.
    private String expand(String word) {
        return PROPERTY.matcher(word).replaceAll(found -> {
            String name = found.group(1);
            String value = name.startsWith("env.")
                    ? environment.get(name.substring("env.".length()))
                    : System.getProperty(name);
            return Matcher.quoteReplacement(Optional.ofNullable(value)
                    .or(() -> Optional.ofNullable(found.group(2)))
                    .orElseThrow(() -> LaunchException.ofProgram(
                            name + " in '" + word + "' has no value; set it, or write ${" + name + ":DEFAULT}")));
        });
    }

    private static String repository(String word) {
        String named = SHORT_NAMES.getOrDefault(word.toLowerCase(Locale.ROOT), word);
        if (named.matches("[\\w.-]+=(https?|file):.+")) {
            return named;
        } else if (word.matches("(https?|file):.+")) {
            return "repository-" + Integer.toHexString(word.hashCode()) + "=" + word;
        }
        throw LaunchException.ofProgram(
                "'" + word + "' in //REPOS is no repository; write ID=URL, central, google or jitpack");
    }

    /// The resolver has its own JVM, so that its libraries, threads and properties never meet the program's.
    private String ask(String request, Collection<Coordinates> libraries) throws IOException {
        progress.println("hypha: resolving "
                + libraries.stream().map(Coordinates::artifact).collect(Collectors.joining(", ")));
        progress.flush();
        Path answer = cache.newFolder().resolve("answer");
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                resolverClassPath(),
                "dev.hypha.resolver.ResolverMain",
                answer.toString());
        int exitCode = new BuildTool(command, Path.of("."), environment).run(request, line -> {
            progress.println("hypha: " + line);
            progress.flush();
        });
        if (!Files.exists(answer)) {
            throw LaunchException.ofProgram("the resolver in " + resolverClassPath() + " has ended with " + exitCode
                    + "; install Hypha again, or give the libraries with --class-path");
        } else if (exitCode != 0) {
            throw LaunchException.ofProgram(
                    "the libraries cannot be resolved: "
                            + Files.readString(answer).strip()
                            + "; check the name and the version, the network, and the mirrors, proxies and servers in Maven's settings.xml");
        }
        return Files.readString(answer);
    }

    /// It is in `lib/resolver` of the archive, or in its module of a checkout.
    private static String resolverClassPath() {
        Path cli = Path.of(URI.create(Dependencies.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
        Path built = cli.resolveSibling("../../dependencies/resolver/target").normalize();
        return cli.resolveSibling("").endsWith("cli/target")
                ? ClassPathEntry.join(List.of(built.resolve("classes"), built.resolve("lib"))) + File.separator + "*"
                : cli.resolveSibling("resolver") + File.separator + "*";
    }
}
