package dev.hypha.build.extension;

import com.sun.management.OperatingSystemMXBean;
import dev.hypha.build.extension.TestPlanner.Part;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.lifecycle.LifecycleExecutionException;
import org.apache.maven.lifecycle.internal.MojoExecutor;
import org.apache.maven.lifecycle.internal.ProjectIndex;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.project.MavenProject;

/// Runs the tests of packaged modules: on half of Maven's threads while others still compile, and then on all.
///
/// Tests wait much, for nodes or for their turn to start processes. So while the processors have time to spare, further
/// modules begin, up to twice as many.
final class TestQueue {
    private static final long PERIOD_MILLIS = 1000;
    private static final double BUSY = 0.85;

    private final MavenSession session;
    private final MojoExecutor executor;
    private final BuildReport report;
    private final TestPlanner planner;
    private final int threads;
    private final TestOrder<Runnable> order;
    private final Timer timer = new Timer("test-queue", true);
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private int limit;
    private int running;

    TestQueue(MavenSession session, MojoExecutor executor, BuildReport report, TestPlanner planner) throws IOException {
        this.session = session;
        this.executor = executor;
        this.report = report;
        this.planner = planner;
        threads = session.getRequest().getDegreeOfConcurrency();
        limit = threads / 2;
        order = new TestOrder<>(recordedSeconds(session));
        session.getProjects().forEach(module -> order.expect(nameOf(module), planner.urgencyOf(module)));
    }

    /// Reads what `.ci/times --save` has written.
    private static Map<String, Integer> recordedSeconds(MavenSession session) throws IOException {
        Path file =
                session.getRequest().getMultiModuleProjectDirectory().toPath().resolve("tools/module-seconds.txt");
        Map<String, Integer> seconds = new HashMap<>();
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            if (line.matches("\\d+ \\S+")) {
                String[] words = line.split(" ", -1);
                seconds.put(words[1], Integer.valueOf(words[0]));
            }
        }
        return seconds;
    }

    private static String nameOf(MavenProject module) {
        return module.getArtifactId();
    }

    /// Lets further modules begin from now on, when the processors have time. A build with one or two threads, as that
    /// of the trial, wants the machine quiet and gets no more.
    void watchProcessors() {
        if (threads <= 2) {
            return;
        }
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        timer.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        double load = system.getCpuLoad(); // since the last call; negative if it is unknown
                        if (load >= 0 && load < BUSY) {
                            startOneMore();
                        }
                    }
                },
                PERIOD_MILLIS,
                PERIOD_MILLIS);
    }

    void add(MavenProject module, List<MojoExecution> tests) {
        enqueue(module, planner.parts(module, tests));
    }

    private synchronized void enqueue(MavenProject module, List<Part> parts) {
        order.add(nameOf(module), parts.get(0).urgency(), () -> run(module, parts));
        startUpTo(limit);
    }

    /// Runs the rest, unless a module could not be built, and adds all failures to Maven's result.
    synchronized void finish() {
        if (session.getResult().hasExceptions()) {
            order.close();
        }
        order.expectNoMore();
        limit = threads;
        startUpTo(limit);
        try {
            while (running > 0) {
                wait();
            }
        } catch (InterruptedException e) {
            failures.add(e);
        }
        timer.cancel();
        failures.forEach(session.getResult()::addException);
    }

    private synchronized void startOneMore() {
        startUpTo(Math.min(running + 1, 2 * limit));
    }

    private synchronized void startUpTo(int modules) {
        while (running < modules) {
            Optional<Runnable> next = order.takeNext();
            if (next.isEmpty()) {
                return;
            }
            running++;
            new Thread(next.get(), "tests").start();
        }
    }

    private void run(MavenProject module, List<Part> parts) {
        try {
            Instant begun = Instant.now();
            parts.get(0).work().run(step -> execute(module, step));
            report.tested(module, begun, parts.size() == 1);
            if (parts.size() > 1) {
                enqueue(module, parts.subList(1, parts.size()));
            }
        } catch (Throwable e) {
            failures.add(e);
        } finally {
            ended();
        }
    }

    private boolean execute(MavenProject module, MojoExecution step) {
        MavenSession own = session.clone();
        own.setCurrentProject(module);
        try {
            executor.execute(own, List.of(step), new ProjectIndex(session.getProjects()));
            return true;
        } catch (LifecycleExecutionException e) {
            failures.add(e);
            return false;
        }
    }

    private synchronized void ended() {
        running--;
        startUpTo(limit);
        notifyAll();
    }
}
