package dev.hypha.build.extension;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.lifecycle.LifecycleExecutionException;
import org.apache.maven.lifecycle.internal.MojoExecutor;
import org.apache.maven.lifecycle.internal.ProjectIndex;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.project.MavenProject;

/// Runs the tests of packaged modules: on half of Maven's threads while others still compile, and then on all.
final class TestQueue {
    private final MavenSession session;
    private final MojoExecutor executor;
    private final BuildReport report;
    private final int threads;

    /// The newest goes first: the modules at the top have the longest tests, and would otherwise run alone at the end.
    private final Deque<Runnable> waiting = new ArrayDeque<>();

    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private int limit;
    private int running;

    TestQueue(MavenSession session, MojoExecutor executor, BuildReport report) {
        this.session = session;
        this.executor = executor;
        this.report = report;
        threads = session.getRequest().getDegreeOfConcurrency();
        limit = threads / 2;
    }

    synchronized void add(MavenProject module, List<MojoExecution> tests) {
        waiting.push(() -> run(module, tests));
        startNext();
    }

    /// Runs the rest, unless a module could not be built, and adds all failures to Maven's result.
    synchronized void finish() {
        if (session.getResult().hasExceptions()) {
            waiting.clear();
        }
        limit = threads;
        startNext();
        try {
            while (running > 0) {
                wait();
            }
        } catch (InterruptedException e) {
            failures.add(e);
        }
        failures.forEach(session.getResult()::addException);
    }

    private synchronized void startNext() {
        for (; running < limit && !waiting.isEmpty(); running++) {
            new Thread(waiting.pop(), "tests").start();
        }
    }

    private void run(MavenProject module, List<MojoExecution> tests) {
        try {
            Instant begun = Instant.now();
            MavenSession own = session.clone();
            own.setCurrentProject(module);
            try {
                executor.execute(own, tests, new ProjectIndex(session.getProjects()));
            } catch (LifecycleExecutionException e) {
                failures.add(e);
            }
            report.tested(module, begun);
        } catch (Throwable e) {
            failures.add(e);
        } finally {
            ended();
        }
    }

    private synchronized void ended() {
        running--;
        startNext();
        notifyAll();
    }
}
