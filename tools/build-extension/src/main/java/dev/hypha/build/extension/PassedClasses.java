package dev.hypha.build.extension;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The part of the [GateRecord] for one execution of Surefire in one module.
///
/// Under the key of its tests, each class that has passed has a value of several fields: its number of tests, the hash
/// of the paths that it has used, and those paths. `*` lists all classes of the execution.
final class PassedClasses {
    private static final String ALL = "*";
    private static final String BETWEEN = "\t";

    private final GateRecord record;
    private final Keys keys;
    private final SourceModule module;
    private final String execution;
    private final String key;

    PassedClasses(GateRecord record, Keys keys, SourceModule module, String execution) {
        this.record = record;
        this.keys = keys;
        this.module = module;
        this.execution = execution;
        key = keys.ofTests(module, execution);
    }

    /// The classes that have passed with today's inputs, and their numbers of tests.
    Map<String, Integer> remembered() {
        Map<String, Integer> classes = new TreeMap<>();
        record.read(key).forEach((name, value) -> {
            List<String> fields = List.of(value.split(BETWEEN, -1));
            if (!name.equals(ALL)
                    && fields.size() >= 2
                    && fields.get(1).equals(keys.ofPaths(fields.subList(2, fields.size())))) {
                classes.put(name, Integer.parseInt(fields.get(0)));
            }
        });
        return classes;
    }

    /// Whether it is known that the execution has no class but these.
    boolean areAll(Set<String> classes) {
        String all = record.read(key).get(ALL);
        return all != null && (all.isEmpty() || classes.containsAll(List.of(all.split(BETWEEN, -1))));
    }

    /// Records how classes have ended. One whose inputs were edited during the build may have seen either state, and so
    /// counts for none.
    ///
    /// @param now the keys with the edits up to the end of the tests
    /// @param appliesEverywhere tells the reasons of skips that do not depend on the machine
    void add(Journal journal, Keys now, Predicate<String> appliesEverywhere) {
        boolean isUnchanged = now.ofTests(module, execution).equals(key);
        Map<String, String> passed = record.read(key);
        journal.classes().forEach((name, entry) -> {
            String paths = keys.ofPaths(entry.paths());
            if (entry.canBeRemembered(appliesEverywhere) && isUnchanged && paths.equals(now.ofPaths(entry.paths()))) {
                List<String> fields = new ArrayList<>(List.of(String.valueOf(entry.tests()), paths));
                fields.addAll(entry.paths());
                passed.put(name, String.join(BETWEEN, fields));
            }
            if (entry.hasFailed()) {
                passed.remove(name);
            }
        });
        record.write(key, passed);
    }

    /// Records which classes the execution has, so that it needs no JVM once all have passed.
    void setAll(Set<String> classes, Keys now) {
        if (now.ofTests(module, execution).equals(key)) {
            Map<String, String> passed = record.read(key);
            passed.put(ALL, String.join(BETWEEN, new TreeSet<>(classes)));
            record.write(key, passed);
        }
    }
}
