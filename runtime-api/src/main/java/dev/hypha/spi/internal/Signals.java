package dev.hypha.spi.internal;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/// Replaces what the JVM does at a signal.
public final class Signals {
    private Signals() {}

    /// Does nothing with `-Xrs`, or without the module `jdk.unsupported`.
    ///
    /// @param name such as `INT`
    /// @param action runs on a new thread for each signal
    public static void handle(String name, Runnable action) {
        try {
            // The JDK keeps these classes for applications, but javac warns of them without a way to suppress that.
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            MethodHandle run = MethodHandles.publicLookup()
                    .findVirtual(Runnable.class, "run", MethodType.methodType(void.class))
                    .bindTo(action);
            signal.getMethod("handle", signal, handler)
                    .invoke(
                            null,
                            signal.getConstructor(String.class).newInstance(name),
                            MethodHandleProxies.asInterfaceInstance(
                                    handler, MethodHandles.dropArguments(run, 0, signal)));
        } catch (ReflectiveOperationException e) {
            // The signal then ends the JVM.
        }
    }
}
