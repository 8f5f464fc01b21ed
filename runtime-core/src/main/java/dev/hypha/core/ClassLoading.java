package dev.hypha.core;

import dev.hypha.core.internal.scheduling.FunctionProfile;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds the functions of which a call loads or initializes classes. Used by one thread.
///
/// The JVM's count of classes only says when the stacks are worth reading. It also grows through other threads of the
/// application, and never rests beside a script engine or XSLT.
final class ClassLoading {
    /// So a stack that is read between two classes does not end it.
    private static final long LULL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final int COLD_CLASSES = 10;

    private final Map<FunctionProfile, Long> lastSeenNanos = new HashMap<>();
    private long loadedClasses;
    private long lastColdNanos;
    private boolean isCold;

    boolean includes(FunctionProfile function) {
        return lastSeenNanos.containsKey(function);
    }

    /// Whether the JVM has just loaded many classes, on any thread.
    boolean isCold() {
        return isCold;
    }

    void forgetOld(long now) {
        isCold &= now - lastColdNanos <= LULL_NANOS;
        lastSeenNanos.values().removeIf(seen -> now - seen > LULL_NANOS);
    }

    /// @param threads gives the threads of a function whose stacks are read
    void refresh(Set<FunctionProfile> functions, Function<FunctionProfile, Stream<Thread>> threads, long now) {
        long before = loadedClasses;
        loadedClasses = ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount();
        if (loadedClasses == before) {
            return;
        }
        if (loadedClasses - before >= COLD_CLASSES) {
            isCold = true;
            lastColdNanos = now;
        }
        for (FunctionProfile each : functions) {
            if (threads.apply(each).anyMatch(ClassLoading::loadsClass)) {
                lastSeenNanos.put(each, now);
            }
        }
    }

    private static boolean loadsClass(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .map(StackTraceElement::getMethodName)
                .anyMatch(name -> name.equals("<clinit>") || name.equals("loadClass"));
    }
}
