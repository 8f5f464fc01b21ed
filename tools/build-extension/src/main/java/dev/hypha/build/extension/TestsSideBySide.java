package dev.hypha.build.extension;

import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.inject.Inject;
import javax.inject.Named;
import javax.inject.Singleton;
import org.apache.maven.AbstractMavenLifecycleParticipant;
import org.apache.maven.execution.AbstractExecutionListener;
import org.apache.maven.execution.ExecutionEvent;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.execution.ProjectExecutionEvent;
import org.apache.maven.execution.ProjectExecutionListener;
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
    private volatile Optional<TestQueue> queue = Optional.empty();

    /// Called by Maven.
    @Inject
    public TestsSideBySide(MojoExecutor executor) {
        this.executor = executor;
    }

    @Override
    public void afterProjectsRead(MavenSession session) {
        if (GOALS.containsAll(session.getGoals())) {
            BuildReport report = new BuildReport(session);
            TestQueue tests = new TestQueue(session, executor, report);
            queue = Optional.of(tests);
            session.getRequest().setExecutionListener(new AbstractExecutionListener() {
                @Override
                public void projectSucceeded(ExecutionEvent event) {
                    report.built(event.getProject());
                }

                @Override
                public void sessionEnded(ExecutionEvent event) {
                    tests.finish();
                    report.summarize();
                }
            });
        }
    }

    @Override
    public void beforeProjectLifecycleExecution(ProjectExecutionEvent event) {
        if (queue.isPresent()) {
            List<MojoExecution> tests = event.getExecutionPlan().stream()
                    .filter(step -> step.getArtifactId().equals("maven-surefire-plugin"))
                    .toList();
            event.getExecutionPlan().removeAll(tests);
            if (isChosen(event.getSession(), event.getProject())) {
                postponed.put(event.getProject(), tests);
            }
        }
    }

    /// `.ci/changed` lists the folders of the modules to test, as Maven cannot build those below them without tests.
    private static boolean isChosen(MavenSession session, MavenProject module) {
        String chosen = session.getUserProperties().getProperty("hypha.test.modules");

        return chosen == null
                || Stream.of(chosen.split(",")).anyMatch(module.getBasedir().toPath()::endsWith);
    }

    @Override
    public void afterProjectExecutionSuccess(ProjectExecutionEvent event) {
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
