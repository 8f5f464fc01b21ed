package dev.hypha.build.extension;

import dev.hypha.build.extension.TestPlanner.Surefire;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.maven.plugin.MojoExecution;
import org.codehaus.plexus.util.FileUtils;

/// Runs those test classes of one module that the [Gate] does not remember, and records how they end.
final class GatedTests {
    private final SourceModule module;
    private final Path journals;
    private final Keys keys;
    private final GateRecord record;
    private final GateOptions options;
    private final GateSummary summary;

    /// For each execution of Surefire, the classes that have run first.
    private final Map<String, Set<String>> ranFirst = new HashMap<>();

    private final Set<String> failed = new TreeSet<>();
    private boolean hasLeftAny;

    GatedTests(
            SourceModule module,
            Path journals,
            Keys keys,
            GateRecord record,
            GateOptions options,
            GateSummary summary) {
        this.module = module;
        this.journals = journals;
        this.keys = keys;
        this.record = record;
        this.options = options;
        this.summary = summary;
    }

    /// Runs some classes before all others.
    void runOnly(Set<String> classes, List<MojoExecution> steps, Surefire surefire) throws IOException {
        for (MojoExecution step : steps) {
            if (options.isTimeOver()) {
                return;
            }
            PassedClasses passed = new PassedClasses(record, keys, module, step.getExecutionId());
            prepare(step, classes, Set.of());
            surefire.run(step);
            Journal journal = Journal.read(journals);
            add(journal, passed, keys.withEdits());
            ranFirst.put(step.getExecutionId(), journal.classes(entry -> entry.hasEnded() || entry.hasFailed()));
        }
    }

    void runRest(List<MojoExecution> steps, Surefire surefire) throws IOException {
        boolean hasPassed = true;
        for (MojoExecution step : steps) {
            hasPassed &= runRest(step, surefire);
        }
        if (hasLeftAny || options.isNarrowed()) {
            return;
        }
        new FailedClasses(record, module).write(failed); // without those that are deleted or renamed
        if (hasPassed && failed.isEmpty()) {
            record.passed(keys.ofOwnCode(module));
        }
    }

    private boolean runRest(MojoExecution step, Surefire surefire) throws IOException {
        PassedClasses passed = new PassedClasses(record, keys, module, step.getExecutionId());
        Set<String> first = ranFirst.getOrDefault(step.getExecutionId(), Set.of());
        Map<String, Integer> remembered = new HashMap<>(options.runsAll() ? Map.of() : passed.remembered());
        remembered.keySet().removeAll(first);
        remembered.values().forEach(summary::testsRemembered);
        Set<String> done = new TreeSet<>(first);
        done.addAll(remembered.keySet());
        if (!options.runsAll() && passed.areAll(done)) {
            return true;
        }
        if (options.isTimeOver()) {
            leave(done.isEmpty() ? "the tests" : "some tests");
            return true;
        }

        prepare(step, Set.of(), done);
        boolean hasPassed = surefire.run(step);
        Keys now = keys.withEdits();
        Journal journal = Journal.read(journals);
        add(journal, passed, now);
        if (hasPassed && journal.isComplete()) {
            done.addAll(journal.classes().keySet());
            passed.setAll(done, now);
        }
        if (!journal.classes(Journal.Entry::isLate).isEmpty()) {
            leave("some tests");
        }
        return hasPassed;
    }

    private void leave(String what) {
        if (!hasLeftAny) {
            summary.left(module, what);
        }
        hasLeftAny = true;
    }

    /// Tells `build-junit` which classes to run, and where to write what happens.
    private void prepare(MojoExecution step, Set<String> only, Set<String> without) throws IOException {
        FileUtils.deleteDirectory(journals.toFile());
        Files.createDirectories(journals);
        long deadline = options.deadline().map(time -> time.toEpochMilli()).orElse(Long.MAX_VALUE);
        Steps.setProperties(
                step,
                Map.of(
                        "hypha.test.journal", journals.toString(),
                        "hypha.test.only", String.join(",", only),
                        "hypha.test.without", String.join(",", without),
                        "hypha.test.deadline", String.valueOf(deadline)));
    }

    private void add(Journal journal, PassedClasses passed, Keys now) {
        passed.add(journal, now, options.appliesEverywhere());
        failed.addAll(journal.classes(Journal.Entry::hasFailed));
        FailedClasses stored = new FailedClasses(record, module);
        Set<String> known = new TreeSet<>(stored.read());
        known.removeAll(journal.classes(Journal.Entry::hasEnded));
        known.addAll(failed);
        stored.write(known);
    }
}
