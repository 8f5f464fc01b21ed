package dev.hypha.processes.internal.child;

import dev.hypha.spi.internal.Signals;

/// systemd and terminals send their signal to all processes of a node. The node then drains, and needs its children
/// for that.
final class StopSignals {
    private StopSignals() {}

    /// Uses a handler that does nothing, because programs would inherit `SIG_IGN`.
    static void ignore() {
        Signals.handle("TERM", () -> {});
        Signals.handle("INT", () -> {});
    }
}
