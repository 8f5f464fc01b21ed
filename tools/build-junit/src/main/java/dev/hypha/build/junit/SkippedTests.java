package dev.hypha.build.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Collectors;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/// Appends a line for each skipped test or class to the file that `.ci/skips` reads: its name, a tab and the reason.
public final class SkippedTests implements TestExecutionListener {
    private final String file = System.getProperty("hypha.test.skips", "");

    /// Called by JUnit.
    public SkippedTests() {}

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            executionSkipped(test, reasonOf(result));
        }
    }

    static String reasonOf(TestExecutionResult aborted) {
        return aborted.getThrowable().map(Throwable::getMessage).orElse("no reason");
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        if (file.isEmpty() || reason.equals(Deadline.REASON)) {
            return;
        }
        String name = test.getUniqueIdObject().getSegments().stream()
                .skip(1) // the engine
                .map(UniqueId.Segment::getValue)
                .collect(Collectors.joining("."));
        String line = name + "\t" + reason.replaceAll("\\s+", " ") + "\n";
        try {
            Files.writeString(Path.of(file), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
