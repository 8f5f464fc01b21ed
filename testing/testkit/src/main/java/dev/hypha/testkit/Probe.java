package dev.hypha.testkit;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Lets functions under test report marks to the test, and wait for the test. Functions get its name and find it with
/// [#named], which works only if all nodes are in this JVM.
public final class Probe {
    private static final Map<String, Probe> BY_NAME = new ConcurrentHashMap<>();
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final String name;
    private final List<String> marks = new CopyOnWriteArrayList<>();
    private final CountDownLatch opened = new CountDownLatch(1);

    private Probe(String name) {
        this.name = name;
    }

    /// Creates a new probe.
    ///
    /// @return the probe
    public static Probe create() {
        return named(UUID.randomUUID().toString());
    }

    /// Returns the probe with a name.
    ///
    /// @param name its name
    /// @return the probe, which is created if necessary
    public static Probe named(String name) {
        return BY_NAME.computeIfAbsent(name, Probe::new);
    }

    /// Its name, which can be passed to a function.
    ///
    /// @return the name
    public String name() {
        return name;
    }

    /// Records a mark.
    ///
    /// @param mark any word
    public void mark(String mark) {
        marks.add(mark);
    }

    /// Counts how often a mark was recorded.
    ///
    /// @param mark the mark
    /// @return the number so far
    public int count(String mark) {
        return (int) marks.stream().filter(mark::equals).count();
    }

    /// All marks.
    ///
    /// @return in order
    public List<String> marks() {
        return List.copyOf(marks);
    }

    /// Releases the threads that wait in [#awaitOpen].
    public void open() {
        opened.countDown();
    }

    /// Whether the test has opened the probe.
    ///
    /// @return true from then on
    public boolean isOpen() {
        return opened.getCount() == 0;
    }

    /// Waits until the test opens the probe.
    ///
    /// @throws InterruptedException if interrupted while waiting
    public void awaitOpen() throws InterruptedException {
        if (!opened.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
            throw new AssertionError("the test did not open the probe within " + PATIENCE);
        }
    }

    /// Waits until a mark was recorded a number of times.
    ///
    /// @param mark the mark
    /// @param times the minimum number
    /// @throws InterruptedException if interrupted while waiting
    public void await(String mark, int times) throws InterruptedException {
        await("'" + mark + "' " + times + " times", () -> count(mark) >= times);
    }

    /// Waits for a condition.
    ///
    /// @param what a description of the condition, for the error message
    /// @param condition the condition, which must become true
    /// @throws InterruptedException if interrupted while waiting
    public void await(String what, BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new AssertionError("no " + what + " within " + PATIENCE + "; there is " + marks);
            }
            TimeUnit.MILLISECONDS.sleep(1);
        }
    }
}
