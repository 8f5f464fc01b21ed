package dev.hypha.build.extension;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The lines with which `.ci/run` ends: what is left, what has run, and what was remembered. Thread safe.
final class GateSummary {
    private final Map<String, Set<String>> left = new TreeMap<>();
    private int linted;
    private int lintsRemembered;
    private int testsRemembered;
    private boolean isBuiltLate;

    synchronized void linted() {
        linted++;
    }

    synchronized void lintRemembered() {
        lintsRemembered++;
    }

    synchronized void testsRemembered(int tests) {
        testsRemembered += tests;
    }

    /// Notes that the time was over before a module was built.
    synchronized void builtLate() {
        isBuiltLate = true;
    }

    /// Notes a check for which the time has not sufficed.
    synchronized void left(SourceModule module, String what) {
        left.computeIfAbsent(what, unused -> new TreeSet<>()).add(module.folder());
    }

    synchronized void write(Path file, int testsRun) throws IOException {
        List<String> lines = new ArrayList<>();
        left.forEach(
                (what, modules) -> lines.add("Left for the next run: " + what + " of " + String.join(", ", modules)));
        if (isBuiltLate && linted == 0 && !left.isEmpty()) {
            lines.add(
                    "Compiling alone takes longer than --for allows, so such runs will not finish; give it more time.");
        }
        lines.add("Lint: " + linted + " modules ran, " + lintsRemembered + " remembered");
        lines.add("Tests: " + testsRun + " ran, " + testsRemembered + " remembered");
        Files.write(file, lines);
    }
}
