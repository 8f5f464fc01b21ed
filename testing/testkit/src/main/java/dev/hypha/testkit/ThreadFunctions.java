package dev.hypha.testkit;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;

/// Functions that report the context of their thread.
final class ThreadFunctions {
    static final InheritableThreadLocal<String> TENANT = new InheritableThreadLocal<>();

    private ThreadFunctions() {}

    @DistributedFunction
    static String around() {
        return "tenant " + TENANT.get() + ", loader "
                + Thread.currentThread().getContextClassLoader().getName();
    }

    @DistributedFunction(nonBlocking = true)
    static String aroundNonBlocking() {
        return around();
    }

    @DistributedFunction
    static String aroundOfChild() throws InterruptedException {
        TENANT.set("parent's");
        return TaskContext.current()
                .runtime()
                .spawn(ThreadFunctionsCalls.around())
                .join();
    }
}
