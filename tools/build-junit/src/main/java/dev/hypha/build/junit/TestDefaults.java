package dev.hypha.build.junit;

import dev.hypha.testkit.internal.Trial;
import java.util.Map;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/// Gives the tests of all modules a timeout, [HungTests] and [BugWatch], also in an IDE. It sets system properties,
/// because JUnit reads only one `junit-platform.properties`, and some modules have their own.
public final class TestDefaults implements LauncherSessionListener {
    /// Called by JUnit.
    public TestDefaults() {}

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        boolean takesHours = Trial.FULL || System.getenv("JAZZER_FUZZ") != null;
        Map.of(
                        "junit.jupiter.execution.timeout.default", takesHours ? "6 h" : "10 m",
                        "junit.jupiter.execution.timeout.mode", "disabled_on_debug",
                        "junit.jupiter.extensions.autodetection.enabled", "true",
                        "junit.jupiter.extensions.autodetection.include", "dev.hypha.build.junit.*")
                .forEach(System.getProperties()::putIfAbsent);
        BugFile.OF_THIS_JVM.startRecording();
    }
}
