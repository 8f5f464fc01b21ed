package dev.hypha.processes.internal.child;

import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;

/// systemd and terminals send their signal to all processes of a node. The node then drains, and needs its children
/// for that.
final class StopSignals {
    private StopSignals() {}

    /// Uses a handler that does nothing, because programs would inherit `SIG_IGN`.
    static void ignore() {
        try {
            // The JDK keeps these classes for applications, but javac warns of them without a way to suppress that.
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object nothing = MethodHandleProxies.asInterfaceInstance(
                    handler, MethodHandles.empty(MethodType.methodType(void.class, signal)));
            for (String name : List.of("TERM", "INT")) {
                signal.getMethod("handle", signal, handler)
                        .invoke(null, signal.getConstructor(String.class).newInstance(name), nothing);
            }
        } catch (ReflectiveOperationException e) {
            // With -Xrs, or without the module jdk.unsupported, such a signal ends the child.
        }
    }
}
