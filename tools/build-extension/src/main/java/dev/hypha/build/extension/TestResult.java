package dev.hypha.build.extension;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.codehaus.plexus.util.xml.Xpp3DomBuilder;
import org.codehaus.plexus.util.xml.pull.XmlPullParserException;

/// How one test has ended, by Surefire's report.
///
/// @param suite the class that was run
/// @param reason why it has failed or was skipped
/// @param log what a failed test has printed
record TestResult(String suite, String name, Outcome outcome, String reason, String log) {
    /// The reason that `Deadline` of `build-junit` gives. Such tests have not run, and are no skips.
    private static final String LATE = "left for the next run";

    enum Outcome {
        PASSED,
        FAILURE,
        ERROR,
        SKIPPED
    }

    /// Reads the reports in a folder, without those of earlier builds.
    static List<TestResult> read(Path folder, Instant since) throws IOException, XmlPullParserException {
        List<TestResult> results = new ArrayList<>();
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> reports = Files.newDirectoryStream(folder, "TEST-*.xml")) {
                for (Path report : reports) {
                    if (Files.getLastModifiedTime(report).toInstant().isAfter(since)) {
                        Xpp3Dom suite =
                                Xpp3DomBuilder.build(new StringReader(new String(Files.readAllBytes(report), UTF_8)));
                        Stream.of(suite.getChildren("testcase")).forEach(test -> results.add(of(suite, test)));
                    }
                }
            }
        }
        results.removeIf(it -> it.outcome() == Outcome.SKIPPED && it.reason().equals(LATE));
        return results;
    }

    private static TestResult of(Xpp3Dom suite, Xpp3Dom test) {
        String type = suite.getAttribute("name").replaceFirst(".*\\.", "");
        String name = test.getAttribute("name");
        for (Outcome outcome : List.of(Outcome.FAILURE, Outcome.ERROR, Outcome.SKIPPED)) {
            Xpp3Dom end = test.getChild(outcome.name().toLowerCase(Locale.ROOT));
            if (end != null) {
                String reason = Objects.toString(end.getAttribute("message"), Objects.toString(end.getValue(), ""))
                        .replaceFirst("(?s)\\R.*", "")
                        .replaceFirst(".*(Assumption failed:|TestAbortedException:|does not exist ==>) ", "");
                return new TestResult(type, name, outcome, reason, log(test));
            }
        }
        return new TestResult(type, name, Outcome.PASSED, "", "");
    }

    private static String log(Xpp3Dom test) {
        return Stream.of(test.getChildren())
                .filter(part -> part.getName().startsWith("system-"))
                .map(part -> Objects.toString(part.getValue(), ""))
                .collect(Collectors.joining("\n"));
    }

    boolean hasFailed() {
        return outcome == Outcome.FAILURE || outcome == Outcome.ERROR;
    }

    String title() {
        return suite + "#" + name;
    }
}
