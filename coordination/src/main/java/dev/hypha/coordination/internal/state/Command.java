package dev.hypha.coordination.internal.state;

import dev.hypha.NodeId;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Write;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A change of a group's state. The constructors check the limits, so they also hold for commands from the network.
public sealed interface Command {

    /// The space that the command changes.
    default String space() {
        return Spaces.SYSTEM;
    }

    /// Writes registers of one space atomically.
    record Transaction(List<Write> writes) implements Command {
        /// The limit for the values, and for an event.
        public static final int BYTES_MAX = 256 * 1024;

        /// Additional room, so that a single value of the largest size fits with its key and conditions.
        private static final int NAMES_BYTES_MAX = 16 * 1024;

        private static final int FRAMING_BYTES = 16;

        public Transaction {
            writes = List.copyOf(writes);
            if (writes.isEmpty()) {
                throw new IllegalArgumentException("a commit needs at least one write");
            }
            String space = writes.getFirst().space();
            Spaces.checkSpace(space);
            long values = 0;
            long names = 0;
            for (Write write : writes) {
                names += checkNames(space, write);
                values += Spaces.bytes(write.json().orElse(""));
            }
            if (values > BYTES_MAX || values + names > BYTES_MAX + NAMES_BYTES_MAX) {
                throw new CoordinationException(
                        CoordinationException.Kind.TOO_LARGE,
                        "the write of '" + writes.getFirst().key() + "' has " + (values + names)
                                + " bytes, and the limit is " + BYTES_MAX
                                + "; store large data elsewhere, and its address in the register");
            }
        }

        /// Checks a write, and returns its size without the value.
        private static long checkNames(String space, Write write) {
            Spaces.checkKey(write.key());
            if (!write.space().equals(space)) {
                throw new IllegalArgumentException(
                        "a commit can only write to one space, not to '" + space + "' and '" + write.space() + "'");
            }
            long bytes = FRAMING_BYTES + (long) space.length() + Spaces.bytes(write.key());
            for (Condition each : write.condition().parts()) {
                bytes += FRAMING_BYTES;
                if (each instanceof Condition.Held(String lock, var _)) {
                    bytes += Spaces.bytes(lock);
                    if (!Spaces.ofLock(lock).equals(space)) {
                        throw new IllegalArgumentException(
                                "the lock '" + lock + "' cannot protect registers of the space '" + space
                                        + "'; name it '" + space + "/" + lock + "'");
                    }
                }
            }
            return bytes;
        }

        @Override
        public String space() {
            return writes.getFirst().space();
        }
    }

    /// One attempt to get and hold a lock.
    ///
    /// @param id a random number that only the claimant knows
    record Claim(String lock, long id) {
        public Claim {
            Spaces.checkKey(lock);
            Spaces.checkSpace(Spaces.ofLock(lock));
        }
    }

    /// Who makes a claim, for operators.
    record Owner(NodeId node, Optional<String> task) {
        public Owner {
            task.ifPresent(Spaces::checkKey);
        }
    }

    /// Takes a lock, or joins its queue if `queue` is set.
    record Acquire(Claim claim, Duration ttl, Owner owner, boolean queue) implements Command {
        private static final Duration TTL_MIN = Duration.ofMillis(500);
        private static final Duration TTL_MAX = Duration.ofDays(1);

        public Acquire {
            if (ttl.compareTo(TTL_MIN) < 0 || ttl.compareTo(TTL_MAX) > 0) {
                throw new IllegalArgumentException("the TTL of a lock must be from 500 ms to one day, was " + ttl);
            }
        }

        @Override
        public String space() {
            return Spaces.ofLock(claim.lock());
        }
    }

    /// Begins the TTL of a holder or waiter again.
    record Renew(Claim claim) implements Command {
        @Override
        public String space() {
            return Spaces.ofLock(claim.lock());
        }
    }

    /// Ends the claim of a holder or waiter.
    record Release(Claim claim) implements Command {
        @Override
        public String space() {
            return Spaces.ofLock(claim.lock());
        }
    }

    /// Only advances the time, so that claims expire in a group without other commands.
    record Tick() implements Command {}

    /// Makes each replica compute the digest of its state, and remember it under the id.
    record Digest(long id) implements Command {}
}
