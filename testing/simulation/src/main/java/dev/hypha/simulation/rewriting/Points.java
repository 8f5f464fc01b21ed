package dev.hypha.simulation.rewriting;

import java.lang.classfile.instruction.InvokeInstruction;
import java.util.List;
import java.util.regex.Pattern;

/// Decides where threads may stall: before each access to shared state in the core, the transport and the clients
/// of coordination.
final class Points {
    private static final Pattern PACKAGES =
            Pattern.compile("dev/hypha/(core|transport|coordination/internal/client)/.*");

    /// The simulation's own classes take one step at a time. The pool of buffers lasts from seed to seed, so its paths
    /// depend on earlier seeds.
    private static final List<String> EXCEPT = List.of(
            "dev/hypha/transport/internal/SimulatedLink",
            "dev/hypha/transport/internal/SimulatedNetwork",
            "dev/hypha/transport/internal/SimulatedTransport",
            "dev/hypha/transport/internal/BufferPool");

    /// Concurrent collections are mostly declared by their interfaces. A ring is scanned a thousand places at a time,
    /// which would use up the run.
    private static final Pattern CALLS = Pattern.compile(
            "(?!AtomicReferenceArray\\.(length|getAcquire))(VarHandle|Atomic\\w+|Concurrent\\w+|LongAdder|Queue|Semaphore)\\.\\w+"
                    + "|(Map|Set)\\.(add|put|remove|compute)\\w*|\\w*Lock\\.lock|Thread\\.interrupt");

    private Points() {}

    /// Fails if an exception names a class that has gone.
    static void check(Originals originals) {
        for (String each : EXCEPT) {
            if (originals.find(each).isEmpty()) {
                throw new IllegalStateException("there is no class " + each + "; correct its name in Points");
            }
        }
    }

    static boolean areIn(String type) {
        return PACKAGES.matcher(type).matches() && EXCEPT.stream().noneMatch(type::startsWith);
    }

    static boolean isBefore(InvokeInstruction call) {
        return call.owner().asInternalName().startsWith("java/")
                && CALLS.matcher(call.owner().asSymbol().displayName() + "." + call.name())
                        .matches();
    }
}
