package dev.hypha.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.Await;
import hypha.shaded.io.netty.buffer.AbstractByteBuf;
import hypha.shaded.io.netty.buffer.UnpooledByteBufAllocator;
import hypha.shaded.io.netty.util.ResourceLeakDetector;
import java.lang.reflect.Field;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Lets Netty track every buffer while a class runs, and fails the class if one was never released. The class
/// must be `@Isolated`. Its nested classes share one check, because each takes several garbage collections.
public final class LeakCheck extends Handler implements BeforeAllCallback, AfterAllCallback {
    private static final String ON_PURPOSE = "on purpose ";

    private final Logger log = Logger.getLogger(ResourceLeakDetector.class.getName());
    private final List<String> reports = new CopyOnWriteArrayList<>();
    private final ResourceLeakDetector.Level before = ResourceLeakDetector.getLevel();

    @Override
    public void beforeAll(ExtensionContext context) throws ReflectiveOperationException {
        if (!context.getEnclosingTestClasses().isEmpty()) {
            return;
        }
        bufferDetector().setLeakListener((_, records) -> reports.add(records));
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.PARANOID);
        log.addHandler(this);
        var _ = collect(); // those of earlier classes
    }

    @Override
    public void afterAll(ExtensionContext context) throws ReflectiveOperationException {
        if (!context.getEnclosingTestClasses().isEmpty()) {
            return;
        }
        try {
            assertEquals(List.of(), collect());
        } finally {
            log.removeHandler(this);
            ResourceLeakDetector.setLevel(before);
            bufferDetector().setLeakListener(null);
        }
    }

    /// The log has the leaks of all Netty's resources, but reaches this handler only through `java.util.logging`.
    private static ResourceLeakDetector<?> bufferDetector() throws ReflectiveOperationException {
        Field field = AbstractByteBuf.class.getDeclaredField("leakDetector");
        field.setAccessible(true);
        return (ResourceLeakDetector<?>) field.get(null);
    }

    /// Leaks one buffer on purpose. Its report shows that the detector works, and has seen the earlier ones.
    private List<String> collect() {
        String mark = ON_PURPOSE + System.nanoTime();
        var _ = UnpooledByteBufAllocator.DEFAULT.directBuffer(1).touch(mark).capacity();
        Await.until("the report of the leak", () -> {
            System.gc();
            UnpooledByteBufAllocator.DEFAULT.directBuffer(1).release();
            return reports.removeIf(each -> each.contains(mark));
        });
        List<String> found =
                reports.stream().filter(each -> !each.contains(ON_PURPOSE)).toList();
        reports.clear();
        return found;
    }

    @Override
    public void publish(LogRecord line) {
        reports.add(line.getMessage());
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
