package dev.hypha.core.internal.children;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@EnabledOnOs(OS.LINUX)
class MemoryCeilingTest {
    private static final long LIMIT = 1 << 30;

    private final AtomicLong ofNode = new AtomicLong();
    private final MemoryCeiling ceiling = new MemoryCeiling(LIMIT, ofNode::get);
    private final List<ChildProcess> children = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void killAll() {
        children.forEach(ChildProcess::kill);
    }

    @Test
    void idleChildrenGoFirstThenTheLargestButNoneWithABudget() throws IOException {
        ChildProcess function = child(40, true);
        ChildProcess small = child(10, false);
        ChildProcess large = child(30, false);
        ChildProcess idle = child(20, false);
        idle.isIdle = true;
        assertEquals(List.of(function, small, large, idle), survivorsWithRoomFor(110));
        assertEquals(List.of(function, small, large), survivorsWithRoomFor(90));
        assertEquals(List.of(function, small), survivorsWithRoomFor(70));
        assertEquals(List.of(function), survivorsWithRoomFor(0));
        assertEquals(OptionalLong.of(LIMIT), large.ceilingBytes());
    }

    private List<ChildProcess> survivorsWithRoomFor(long megabytes) {
        ofNode.set(LIMIT - ((64 + megabytes) << 20));
        children.forEach(_ -> ceiling.enforce());
        return children.stream().filter(ChildProcess::isAlive).toList();
    }

    /// `dd` holds its block, because nobody reads its output.
    private ChildProcess child(long megabytes, boolean hasBudget) throws IOException {
        Process process = new ProcessBuilder("dd", "if=/dev/zero", "count=1", "bs=" + megabytes + "M").start();
        ChildProcess child = new ChildProcess(process, folder, LIMIT) {
            @Override
            protected void ended(Dismissal why) {}
        };
        children.add(child);
        assertEquals(0, process.getInputStream().read());
        var _ = child.measure();
        ceiling.add(child, hasBudget);
        return child;
    }
}
