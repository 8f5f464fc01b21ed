package dev.hypha.testkit.cluster;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/// Checks before the first test that all parts of JUnit have the same version. This module depends on the API of
/// JUnit 6, and a build may combine it with the engine of JUnit 5. Then JUnit itself would fail because of a missing
/// method.
public final class JunitVersionCheck implements LauncherSessionListener {
    private static final List<String> PARTS = List.of(
            "org.junit.jupiter.api.Test",
            "org.junit.jupiter.engine.JupiterTestEngine",
            "org.junit.platform.commons.JUnitException");

    /// Called by JUnit.
    public JunitVersionCheck() {}

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        Map<String, String> versions = new LinkedHashMap<>();
        for (String name : PARTS) {
            try {
                Class<?> part = Class.forName(name, false, getClass().getClassLoader());
                @Nullable String version = part.getPackage().getImplementationVersion();
                if (version != null) {
                    versions.put(artifact(name), version);
                }
            } catch (ClassNotFoundException e) {
                // a missing part is not a problem
            }
        }
        check(versions);
    }

    /// `org.junit.jupiter.api.Test` is in `junit-jupiter-api`.
    private static String artifact(String type) {
        String[] words = type.split("\\.", -1);
        return "junit-" + words[2] + "-" + words[3];
    }

    /// @param versions the versions by artifact; empty if a build has merged all jars
    static void check(Map<String, String> versions) {
        if (versions.values().stream()
                        .map(JunitVersionCheck::generation)
                        .distinct()
                        .count()
                > 1) {
            throw new IllegalStateException("HYP-TEST-001 the class path of the tests has JUnit in several versions: "
                    + versions.entrySet().stream()
                            .map(each -> each.getKey() + " " + each.getValue())
                            .collect(Collectors.joining(", "))
                    + ". testkit-cluster needs JUnit 6, or 5.10 and later, with all parts of one version: import"
                    + " org.junit:junit-bom into the dependency management of the build");
        }
    }

    /// The JUnit generation of a version. The platform of JUnit 5 has versions that begin with 1.
    private static String generation(String version) {
        String first = version.replaceFirst("\\..*", "");
        return first.equals("1") ? "5" : first;
    }
}
