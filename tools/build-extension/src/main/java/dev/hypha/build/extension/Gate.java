package dev.hypha.build.extension;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.project.MavenProject;

/// Plans a build of `.ci/run`: it leaves out the checks that have passed with the same inputs, and records those that
/// pass now. Thread safe.
final class Gate implements TestPlanner {
    private final GateOptions options;
    private final Path root;
    private final boolean lints;
    private final GateRecord record;
    private final GateSummary summary = new GateSummary();
    private final Map<MavenProject, SourceModule> modules = new HashMap<>();
    private final Keys keys;
    private final Map<String, String> signatures = new ConcurrentHashMap<>();
    private final Set<MavenProject> linting = ConcurrentHashMap.newKeySet();

    Gate(MavenSession session, GateOptions options) throws IOException {
        this.options = options;
        root = session.getRequest().getMultiModuleProjectDirectory().toPath();
        lints = session.getUserProperties().containsKey("lint");
        record = new GateRecord(options.cache());
        session.getProjects().forEach(module -> modules.put(module, SourceModule.of(module, session)));
        keys = new Keys(SourceTree.read(root), modules.values(), options.settings());
    }

    @Override
    public void beforeBuild(MavenProject module, List<MojoExecution> plan) throws IOException {
        if (lints) {
            planLint(module, plan);
        }
        if (linting.contains(module) || options.runsAll()) {
            classesOf(module).delete(); // else they would not be compiled again, and so escape the lint
        } else {
            classesOf(module).deleteUnlessMarkedWith(keys.ofClasses(sourceOf(module)));
        }
    }

    private void planLint(MavenProject module, List<MojoExecution> plan) {
        if (!options.runsAll() && record.hasPassed(keys.ofLint(sourceOf(module), this::signaturesIn))) {
            summary.lintRemembered();
            Steps.removeLint(plan);
        } else if (options.isTimeOver()) {
            summary.left(sourceOf(module), "the lint");
            Steps.removeLint(plan);
        } else {
            linting.add(module);
        }
    }

    @Override
    public void afterBuild(MavenProject module) throws IOException {
        if (options.isTimeOver()) {
            summary.builtLate();
        }
        SourceModule source = sourceOf(module);
        if (linting.contains(module)) {
            summary.linted();
        }
        if (keys.withEdits().ofClasses(source).equals(keys.ofClasses(source))) {
            classesOf(module).markWith(keys.ofClasses(source));
            if (linting.contains(module)) {
                record.passed(keys.ofLint(source, this::signaturesIn));
            }
        }
    }

    private static CompiledClasses classesOf(MavenProject module) {
        return new CompiledClasses(Path.of(module.getBuild().getDirectory()));
    }

    private String signaturesIn(String classes) {
        return signatures.computeIfAbsent(classes, folder -> {
            try {
                return Signatures.of(root.resolve(folder));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Override
    public Urgency urgencyOf(MavenProject module) {
        return failedIn(module).isEmpty() ? urgencyOfCode(module) : Urgency.FAILED;
    }

    private Urgency urgencyOfCode(MavenProject module) {
        return options.runsAll() || record.hasPassed(keys.ofOwnCode(sourceOf(module)))
                ? Urgency.OTHER
                : Urgency.CHANGED;
    }

    private Set<String> failedIn(MavenProject module) {
        return options.runsAll() ? Set.of() : new FailedClasses(record, sourceOf(module)).read();
    }

    @Override
    public List<Part> parts(MavenProject module, List<MojoExecution> tests) {
        Path journals = Path.of(module.getBuild().getDirectory(), "journals");
        GatedTests run = new GatedTests(sourceOf(module), journals, keys, record, options, summary);
        Set<String> failed = failedIn(module);
        List<Part> parts = new ArrayList<>();
        if (!failed.isEmpty()) {
            parts.add(new Part(Urgency.FAILED, surefire -> run.runOnly(failed, tests, surefire)));
        }
        parts.add(new Part(urgencyOfCode(module), surefire -> run.runRest(tests, surefire)));
        return parts;
    }

    @Override
    public void finish(int testsRun) throws IOException {
        summary.write(Files.createDirectories(root.resolve("target")).resolve("gate-summary"), testsRun);
        record.prune();
    }

    private SourceModule sourceOf(MavenProject module) {
        return Objects.requireNonNull(modules.get(module));
    }
}
