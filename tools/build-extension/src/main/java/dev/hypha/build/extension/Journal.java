package dev.hypha.build.extension;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// What the JVMs of one execution of Surefire have done with each class. `JournalWriter` of `build-junit` writes a file
/// for each JVM, and explains its lines.
final class Journal {
    /// What is known of one class.
    static final class Entry {
        private final Set<String> events = new TreeSet<>();
        private final Set<String> paths = new TreeSet<>();
        private final Set<String> skips = new TreeSet<>();
        private int tests;
        private boolean isInSoundJvm;

        int tests() {
            return tests;
        }

        Set<String> paths() {
            return paths;
        }

        /// True also if its JVM has ended in the middle of it.
        boolean hasFailed() {
            return events.contains("failed") || (events.contains("began") && !events.contains("ended"));
        }

        /// Whether the time was over before it began.
        boolean isLate() {
            return events.contains("late");
        }

        /// Whether it has run to its end, with any result.
        boolean hasEnded() {
            return events.contains("ended") && !isLate();
        }

        /// Whether it need not run again.
        ///
        /// @param appliesEverywhere tells the reasons of skips that do not depend on the machine
        boolean canBeRemembered(Predicate<String> appliesEverywhere) {
            return isInSoundJvm
                    && hasEnded()
                    && !hasFailed()
                    && !events.contains("essential")
                    && skips.stream().allMatch(appliesEverywhere);
        }
    }

    private final Map<String, Entry> classes = new TreeMap<>();
    private boolean areJvmsSound = true;

    private Journal() {}

    static Journal read(Path folder) throws IOException {
        Journal journal = new Journal();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            for (Path file : files) {
                journal.add(Files.readAllLines(file));
            }
        }
        return journal;
    }

    private void add(List<String> lines) {
        // A background exception fails whichever test ends next, so each class of that JVM may have caused it.
        boolean isSound = lines.contains("exit") && !lines.contains("bug");
        areJvmsSound &= isSound;
        for (String line : lines) {
            String[] words = line.split("\t", 3);
            if (words.length < 3) {
                continue;
            }
            Entry entry = classes.computeIfAbsent(words[1], name -> new Entry());
            entry.isInSoundJvm = isSound;
            entry.events.add(words[0]);
            switch (words[0]) {
                case "ended" -> entry.tests += Integer.parseInt(words[2]);
                case "used" -> entry.paths.add(words[2]);
                case "skipped" -> entry.skips.add(words[2]);
                default -> {}
            }
        }
    }

    /// All classes that the JVMs were to run, by name.
    Map<String, Entry> classes() {
        return classes;
    }

    Set<String> classes(Predicate<Entry> chosen) {
        return classes.entrySet().stream()
                .filter(each -> chosen.test(each.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Whether each JVM has dealt with all of its classes, and has ended soundly.
    boolean isComplete() {
        return areJvmsSound && classes(entry -> !entry.events.contains("ended")).isEmpty();
    }
}
