package dev.hypha.spi.internal;

import dev.hypha.spi.TraceContext;
import java.util.Optional;

/// A listener that can tell in which span a thread works, for a call that is stored now and starts later.
public interface TraceSource {
    /// The span of the current thread.
    ///
    /// @return empty if there is none
    Optional<TraceContext> currentTrace();
}
