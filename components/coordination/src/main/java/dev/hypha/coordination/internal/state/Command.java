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

    /// Makes the replicas forget old spaces without registers. It has the form of an [Advance] that changes nothing, so
    /// that a member of an earlier release can still read the log.
    static Command droppingEmptySpaces() {
        return new Advance(-1);
    }

    /// The space that the command changes.
    default String space() {
        return Spaces.SYSTEM;
    }

    /// The format that a replica must know to apply the command.
    default int format() {
        return switch (this) {
            case Transaction _, Acquire _, Renew _, Release _, Tick _, Digest _ -> 1;
            case Advance _, Identified _, Settle _, Expiring _, Owned _, DeletePrefix _, RenewFor _, Revoke _ -> 2;
        };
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
            Spaces.checkLock(lock);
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
            checkTtl(ttl);
        }

        private static void checkTtl(Duration ttl) {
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

    /// Lets revisions and tokens continue above a number, and puts the group into format 2.
    record Advance(long floor) implements Command {}

    /// A [dev.hypha.coordination.WriteId] as it is stored.
    record Id(long createdMillis, long number) {}

    /// A transaction that takes effect at most once for its id.
    record Identified(Id id, Transaction transaction) implements Command {
        @Override
        public String space() {
            return transaction.space();
        }
    }

    /// Answers whether an id has taken effect, and rules it out if not.
    record Settle(String space, Id id) implements Command {
        public Settle {
            Spaces.checkSpace(space);
        }
    }

    /// A transaction whose registers are deleted after a time.
    record Expiring(Transaction transaction, Duration ttl) implements Command {
        private static final Duration TTL_MAX = Duration.ofDays(365);

        public Expiring {
            if (ttl.compareTo(Acquire.TTL_MIN) < 0 || ttl.compareTo(TTL_MAX) > 0) {
                throw new IllegalArgumentException("the TTL of a register must be from 500 ms to 365 days, was " + ttl);
            }
        }

        @Override
        public String space() {
            return transaction.space();
        }
    }

    /// A transaction whose registers are deleted when a hold ends.
    record Owned(Transaction transaction, Condition.Held owner) implements Command {

        @Override
        public String space() {
            return transaction.space();
        }
    }

    record DeletePrefix(String space, String prefix) implements Command {
        public DeletePrefix {
            Spaces.checkSpace(space);
            if (!prefix.isEmpty()) {
                Spaces.checkKey(prefix);
            }
        }
    }

    /// Gives a claim another TTL, and begins it.
    record RenewFor(Claim claim, Duration ttl) implements Command {
        public RenewFor {
            Acquire.checkTtl(ttl);
        }

        @Override
        public String space() {
            return Spaces.ofLock(claim.lock());
        }
    }

    /// Ends the hold that has a token, for an operator.
    record Revoke(String lock, long token) implements Command {
        public Revoke {
            Spaces.checkLock(lock);
        }

        @Override
        public String space() {
            return Spaces.ofLock(lock);
        }
    }
}
