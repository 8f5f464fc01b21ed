package dev.hypha.build.extension;

import java.io.File;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenSession;

/// What `.ci/run` tells the build, in properties that begin with `hypha.gate.`.
///
/// @param cache the folder below which the [GateRecord] lies
/// @param runsAll whether the record is only written
/// @param isNarrowed whether options of Maven leave out tests
/// @param deadline after which no check begins
/// @param appliesEverywhere tells the reasons of skips that do not depend on the machine
/// @param settings all that decides a result beside the files of the checkout
record GateOptions(
        Path cache,
        boolean runsAll,
        boolean isNarrowed,
        Optional<Instant> deadline,
        Predicate<String> appliesEverywhere,
        String settings) {
    private static final String PREFIX = "hypha.gate.";

    /// These differ between clones or commits, and decide no result.
    private static final Set<String> IGNORED =
            Set.of("release.commit", "maven.ext.class.path", "hypha.test.skips", "hypha.test.times");

    private static final List<String> NARROWING =
            List.of("test", "groups", "excludedGroups", "skipTests", "maven.test.skip");
    private static final List<String> OF_JVM =
            List.of("java.vendor", "java.runtime.version", "os.name", "os.arch", "os.version", "user.name");
    private static final List<String> VARIABLES =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS", "JAZZER_FUZZ", "LANG", "LC_ALL", "TZ");

    /// Empty in a build that `.ci/run` has not started.
    static Optional<GateOptions> of(MavenSession session) {
        Properties given = session.getUserProperties();
        return Optional.ofNullable(given.getProperty(PREFIX + "cache"))
                .map(cache -> new GateOptions(
                        Path.of(cache),
                        given.containsKey(PREFIX + "all"),
                        NARROWING.stream().anyMatch(given::containsKey),
                        Optional.ofNullable(given.getProperty(PREFIX + "seconds"))
                                .map(seconds ->
                                        session.getStartTime().toInstant().plusSeconds(Long.parseLong(seconds))),
                        Pattern.compile(given.getProperty(PREFIX + "skips", "(?!)"))
                                .asPredicate(),
                        settings(session)));
    }

    private static String settings(MavenSession session) {
        Properties given = session.getUserProperties();
        List<String> all = new ArrayList<>(session.getGoals());
        all.add("with " + new TreeSet<>(session.getRequest().getActiveProfiles()));
        all.add("without " + new TreeSet<>(session.getRequest().getInactiveProfiles()));
        given.stringPropertyNames().stream()
                .filter(name -> !name.startsWith(PREFIX) && !IGNORED.contains(name))
                .sorted()
                .forEach(name -> all.add(name + "=" + given.getProperty(name)));
        OF_JVM.forEach(name -> all.add(name + "=" + System.getProperty(name)));
        VARIABLES.forEach(name -> all.add(name + "=" + System.getenv(name)));
        // Asking 35 programs for their versions would take seconds, and each has its own way.
        Stream.of(given.getProperty(PREFIX + "tools", "").split(File.pathSeparator))
                .filter(tool -> !tool.isEmpty())
                .map(File::new)
                .forEach(tool -> all.add(tool.getName() + " " + tool.length() + " " + tool.lastModified()));
        return String.join("\n", all);
    }

    boolean isTimeOver() {
        return deadline.filter(Instant.now()::isAfter).isPresent();
    }
}
