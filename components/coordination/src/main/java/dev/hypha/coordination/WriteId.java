package dev.hypha.coordination;

import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/// Names one write, so that its caller can [ask][Coordination#outcome] whether it took effect. It can be used for an
/// hour. Other processes may use it too, so a program can store it before the write and ask after its own restart.
///
/// @param created when it was made, in whole milliseconds
/// @param number a random number
public record WriteId(Instant created, long number) {
    private static final SecureRandom RANDOM = new SecureRandom();

    /// Cuts the time to milliseconds.
    public WriteId {
        created = created.truncatedTo(ChronoUnit.MILLIS);
    }

    /// Makes a new id, without asking the cluster.
    ///
    /// @return an id for one write
    public static WriteId create() {
        return new WriteId(Instant.now(), RANDOM.nextLong());
    }
}
