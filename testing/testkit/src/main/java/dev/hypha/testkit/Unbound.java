package dev.hypha.testkit;

import dev.hypha.annotations.DistributedFunction;

/// A class for which no fixture binds an object.
class Unbound {
    /// Never runs.
    ///
    /// @return nothing
    @DistributedFunction
    int never() {
        return 0;
    }
}
