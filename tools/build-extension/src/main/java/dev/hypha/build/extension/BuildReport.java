package dev.hypha.build.extension;

import dev.hypha.build.extension.TestResult.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.pull.XmlPullParserException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Prints two lines for each module, the log of each failed test, and a summary. It replaces Maven's own output, but
/// not its warnings and errors.
final class BuildReport {
    private static final Logger LOG = LoggerFactory.getLogger(BuildReport.class);
    private static final int LOG_LINES_MAX = 40;
    private static final int REASON_LENGTH_MAX = 200;

    private static final Map<String, String> TAGS = Map.of(
            "process",
            "tests that start JVMs, servers or tools; -Pprocesses or .ci/run runs them",
            "large",
            "further seeds, variants and releases, and slow scenarios; -Pprocesses or .ci/run runs them",
            "long",
            "long scenarios; ./hypha trial --short runs them");

    private final MavenSession session;
    private final List<TestResult> all = new ArrayList<>();
    private int built;
    private int tested;

    BuildReport(MavenSession session) {
        this.session = session;
        if (!LOG.isDebugEnabled()) {
            String level = LOG.isWarnEnabled() ? "warn" : "error";
            Stream.of("org.apache.maven", "org.codehaus", "org.jacoco", "com.diffplug", "dev.hypha.build.ReusingJavac")
                    .forEach(name -> setLevel(name, level));
            setLevel("org.apache.maven.plugin.surefire", "error"); // it warns of each class with a skipped test
            setLevel("org.apache.maven.plugins.jar", "error"); // and this of each module that has only tests
        }
    }

    private static void setLevel(String logger, String level) {
        System.getProperties().putIfAbsent("org.slf4j.simpleLogger.log." + logger, level);
    }

    synchronized void built(MavenProject module) {
        LOG.info("{} built  {}/{} {}", clock(), ++built, session.getProjects().size(), module.getArtifactId());
    }

    /// Reports on the tests of a module that have run since a time.
    ///
    /// @param isDone false if more of its tests follow
    synchronized void tested(MavenProject module, Instant begun, boolean isDone)
            throws IOException, XmlPullParserException {
        Path reports = Path.of(module.getBuild().getDirectory(), "surefire-reports");
        List<TestResult> results = TestResult.read(reports, begun);
        all.addAll(results);
        tested += isDone ? 1 : 0;
        if (!results.isEmpty()) {
            LOG.info(
                    "{} tested {}/{} {}: {} tests in {} s",
                    clock(),
                    tested,
                    session.getProjects().size(),
                    module.getArtifactId(),
                    results.size(),
                    Duration.between(begun, Instant.now()).toSeconds());
        }
        results.stream().filter(it -> it.hasFailed() && !it.log().isBlank()).forEach(it -> showLog(it, reports));
    }

    private static void showLog(TestResult failed, Path reports) {
        List<String> lines = failed.log().lines().toList();
        LOG.error(
                "The log of {} ends as follows; all of it is in {}\n{}",
                failed.title(),
                reports,
                String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES_MAX), lines.size())));
    }

    synchronized int testsRun() {
        return all.size();
    }

    synchronized void summarize() {
        LOG.info("");
        showSkipped();
        showLeftOut();
        all.stream()
                .filter(TestResult::hasFailed)
                .forEach(it -> LOG.error(
                        "Failed: {}: {}",
                        it.title(),
                        it.reason()
                                .substring(
                                        0,
                                        Math.min(REASON_LENGTH_MAX, it.reason().length()))));
        LOG.info(
                "Tests run: {}, Failures: {}, Errors: {}, Skipped: {}",
                all.size(),
                count(Outcome.FAILURE),
                count(Outcome.ERROR),
                count(Outcome.SKIPPED));
        LOG.info("The logs of the tests are in target/surefire-reports of each module.");
        LOG.info("BUILD {} after {}", session.getResult().hasExceptions() ? "FAILURE" : "SUCCESS", clock());
    }

    private void showSkipped() {
        all.stream()
                .filter(it -> it.outcome() == Outcome.SKIPPED)
                .collect(Collectors.groupingBy(TestResult::reason, TreeMap::new, Collectors.toList()))
                .forEach((reason, tests) -> LOG.info(
                        "Skipped {} of {}: {}",
                        tests.size(),
                        tests.stream()
                                .map(TestResult::suite)
                                .distinct()
                                .sorted()
                                .collect(Collectors.joining(", ")),
                        reason));
    }

    private void showLeftOut() {
        String tags = session.getTopLevelProject().getProperties().getProperty("excludedGroups", "");
        Stream.of(session.getUserProperties()
                        .getProperty("excludedGroups", tags)
                        .split(","))
                .filter(TAGS::containsKey)
                .forEach(tag -> LOG.info("Left out: {}", TAGS.get(tag)));
        if (!session.getUserProperties().containsKey("lint")) {
            LOG.info("Left out: Error Prone, NullAway and the format check; -Dlint and .ci/run add them");
        }
    }

    private long count(Outcome outcome) {
        return all.stream().filter(it -> it.outcome() == outcome).count();
    }

    private String clock() {
        Duration passed = Duration.between(session.getStartTime().toInstant(), Instant.now());
        return String.format(Locale.ROOT, "%02d:%02d", passed.toMinutes(), passed.toSecondsPart());
    }
}
