package dev.hypha.bench.support;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// JVMs that end together.
public final class BenchJvms implements AutoCloseable {
    private final List<BenchJvm> all = new ArrayList<>();

    /// Has none yet.
    public BenchJvms() {}

    /// Adds a JVM, and waits for its first answer.
    public BenchJvm whenReady(BenchJvm jvm) throws IOException, InterruptedException {
        all.add(jvm);
        var _ = jvm.read();
        return jvm;
    }

    @Override
    public void close() {
        all.reversed().forEach(BenchJvm::close);
    }
}
