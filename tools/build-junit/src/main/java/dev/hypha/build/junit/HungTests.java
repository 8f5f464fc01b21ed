package dev.hypha.build.junit;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.PreInterruptCallback;
import org.junit.jupiter.api.extension.PreInterruptContext;

/// Dumps all threads when a test times out. JUnit's own dump lacks the virtual ones.
///
/// JUnit then interrupts the test, which `CompletableFuture.join` and the read of a pipe ignore. If the test still does
/// not end, this ends its JVM, so that the build fails instead of hanging.
public final class HungTests implements PreInterruptCallback {
    private static final Duration GRACE = Duration.ofSeconds(Long.getLong("hypha.test.grace-seconds", 180));

    /// Called by JUnit.
    public HungTests() {}

    @Override
    public void beforeThreadInterrupt(PreInterruptContext interrupt, ExtensionContext test) throws IOException {
        String name = test.getRequiredTestClass().getSimpleName()
                + test.getTestMethod().map(method -> "." + method.getName()).orElse("");
        try {
            dumpThreads(name);
        } finally {
            haltUnlessItEnds(test, name);
        }
    }

    private static void dumpThreads(String name) throws IOException {
        Path dump = Files.createDirectories(Path.of("target", "thread-dumps"))
                .resolve(name + "-" + System.currentTimeMillis() + ".txt")
                .toAbsolutePath();
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .dumpThreads(dump.toString(), HotSpotDiagnosticMXBean.ThreadDumpFormat.TEXT_PLAIN);
        System.err.println(name + " has timed out; its threads are in " + dump);
    }

    private static void haltUnlessItEnds(ExtensionContext test, String name) {
        Timer timer = new Timer("hung-test", true);
        AutoCloseable atEndOfTest = timer::cancel;
        // This comes first, because it throws if the test has ended meanwhile.
        test.getStore(ExtensionContext.Namespace.create(HungTests.class)).put(timer, atEndOfTest);
        timer.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        System.err.println(name + " ignores its interrupt, so its JVM ends");
                        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
                        Runtime.getRuntime().halt(1);
                    }
                },
                GRACE.toMillis());
    }
}
