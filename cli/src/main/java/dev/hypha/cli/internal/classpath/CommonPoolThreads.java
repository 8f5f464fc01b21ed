package dev.hypha.cli.internal.classpath;

import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import org.jspecify.annotations.Nullable;

/// Gives the threads of parallel streams and `CompletableFuture` the loader of the user's code as their context, where
/// the JDK would give them the system class loader.
public final class CommonPoolThreads implements ForkJoinPool.ForkJoinWorkerThreadFactory {
    private static final String PROPERTY = "java.util.concurrent.ForkJoinPool.common.threadFactory";

    private static volatile ClassLoader context = ClassLoader.getSystemClassLoader();

    /// For the JDK.
    public CommonPoolThreads() {}

    /// Has an effect only before the first use of a `ForkJoinPool`. A factory of the user stays.
    public static void register() {
        System.getProperties().putIfAbsent(PROPERTY, CommonPoolThreads.class.getName());
    }

    static void use(ClassLoader loader) {
        register();
        context = loader;
    }

    @Override
    public ForkJoinWorkerThread newThread(ForkJoinPool pool) {
        ForkJoinWorkerThread thread = new ForkJoinWorkerThread(null, pool, false) {
            @Override
            public @Nullable ClassLoader getContextClassLoader() {
                @Nullable ClassLoader own = super.getContextClassLoader();
                return ClassLoader.getSystemClassLoader().equals(own) ? context : own;
            }
        };
        thread.setContextClassLoader(ClassLoader.getSystemClassLoader());
        return thread;
    }
}
