package dev.hypha.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import org.junit.jupiter.api.Test;

/// A function has the same thread context on every node: it sees nothing of its caller's thread.
abstract class ThreadsSuite extends ContractSuite {
    @Test
    void aFunctionInheritsNothingFromItsCallersThread() throws IOException, InterruptedException {
        ClusterFixture cluster = cluster();
        Thread caller = Thread.currentThread();
        ClassLoader before = caller.getContextClassLoader();
        try (URLClassLoader callers = new URLClassLoader("caller's", new URL[0], before)) {
            caller.setContextClassLoader(callers);
            ThreadFunctions.TENANT.set("caller's");
            String usual = "tenant null, loader " + before.getName();
            assertEquals(usual, result(spawn(cluster, ThreadFunctionsCalls.around())));
            assertEquals(usual, result(spawn(cluster, ThreadFunctionsCalls.aroundNonBlocking())));
            assertEquals(usual, result(spawn(cluster, ThreadFunctionsCalls.aroundOfChild())));
        } finally {
            ThreadFunctions.TENANT.remove();
            caller.setContextClassLoader(before);
        }
    }
}
