package dev.hypha.build.extension;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.inject.Inject;
import javax.inject.Named;
import javax.inject.Singleton;
import org.apache.maven.AbstractMavenLifecycleParticipant;
import org.apache.maven.MavenExecutionException;
import org.apache.maven.execution.AbstractExecutionListener;
import org.apache.maven.execution.ExecutionEvent;
import org.apache.maven.execution.ExecutionListener;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.execution.ProjectExecutionEvent;
import org.apache.maven.execution.ProjectExecutionListener;
import org.apache.maven.lifecycle.LifecycleExecutionException;
import org.apache.maven.lifecycle.internal.MojoExecutor;
import org.apache.maven.model.Build;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.project.MavenProject;

/// Takes the tests out of each module's build, and gives them to a [TestQueue] when the module is packaged.
///
/// Maven alone builds a module only after the tests of all modules below it. These form a long chain, in which
/// processors are idle, and one failed test hides all above it.
@Named
@Singleton
public final class TestsSideBySide extends AbstractMavenLifecycleParticipant implements ProjectExecutionListener {
    /// Other goals, such as `install`, must not run before the tests have passed.
    private static final Set<String> GOALS = Set.of("clean", "test", "verify");

    private final MojoExecutor executor;
    private final Map<MavenProject, List<MojoExecution>> postponed = new ConcurrentHashMap<>();
    private volatile TestPlanner planner = new TestPlanner() {};
    private volatile Optional<TestQueue> queue = Optional.empty();

    /// Called by Maven.
    @Inject
    public TestsSideBySide(MojoExecutor executor) {
        this.executor = executor;
    }

    @Override
    public void afterProjectsRead(MavenSession session) throws MavenExecutionException {
        Optional<GateOptions> gate = GateOptions.of(session);
        if (!GOALS.containsAll(session.getGoals())) {
            if (gate.isPresent()) {
                throw new MavenExecutionException(
                        ".ci/run takes no further goals; run ./mvnw for " + session.getGoals(),
                        session.getRequest().getPom());
            }
            return;
        }
        try {
            if (gate.isPresent()) {
                planner = new Gate(session, gate.get());
            }
            BuildReport report = new BuildReport(session);
            TestQueue tests = new TestQueue(session, executor, report, planner);
            tests.watchProcessors();
            queue = Optional.of(tests);
            session.getRequest().setExecutionListener(listener(tests, report));
        } catch (IOException e) {
            throw new MavenExecutionException("the tests cannot be planned: " + e, e);
        }
    }

    private ExecutionListener listener(TestQueue tests, BuildReport report) {
        return new AbstractExecutionListener() {
            @Override
            public void projectSucceeded(ExecutionEvent event) {
                report.built(event.getProject());
            }

            @Override
            public void sessionEnded(ExecutionEvent event) {
                tests.finish();
                try {
                    planner.finish(report.testsRun());
                } catch (IOException e) {
                    event.getSession().getResult().addException(e);
                }
                report.summarize();
            }
        };
    }

    @Override
    public void beforeProjectLifecycleExecution(ProjectExecutionEvent event) throws LifecycleExecutionException {
        if (queue.isPresent()) {
            postponed.put(event.getProject(), Steps.takeTests(event.getExecutionPlan()));
            try {
                planner.beforeBuild(event.getProject(), event.getExecutionPlan());
            } catch (IOException e) {
                throw new LifecycleExecutionException(e);
            }
        }
    }

    @Override
    public void afterProjectExecutionSuccess(ProjectExecutionEvent event) throws LifecycleExecutionException {
        try {
            planner.afterBuild(event.getProject());
        } catch (IOException e) {
            throw new LifecycleExecutionException(e);
        }
        queue.ifPresent(it -> it.add(event.getProject(), postponed.getOrDefault(event.getProject(), List.of())));
    }

    @Override
    public void beforeProjectExecution(ProjectExecutionEvent event) {
        Build folders = event.getProject().getBuild();
        if (new File(folders.getTestSourceDirectory()).isDirectory()) {
            // The compiler's plugin warns of a missing folder, as in each module that has only tests.
            new File(folders.getOutputDirectory()).mkdirs();
            new File(folders.getTestOutputDirectory()).mkdirs();
        }
    }

    @Override
    public void afterProjectExecutionFailure(ProjectExecutionEvent event) {}
}
