package dev.hypha.coordination;

/// How a leader makes sure that it still leads before it answers a read.
public enum Reads {
    /// It asks a majority after the read has arrived (ReadIndex). This does not depend on clocks.
    LINEARIZABLE,
    /// It relies on a majority's answer of the last 80 ms. This is also linearizable when processes pause, but not
    /// if the leader's monotonic clock stops, as it may in a suspended virtual machine.
    LEASE
}
