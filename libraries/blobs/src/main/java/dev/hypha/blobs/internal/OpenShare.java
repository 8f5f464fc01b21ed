package dev.hypha.blobs.internal;

import dev.hypha.SharedValueException;
import java.time.Duration;

/// A share that this node owns. Thread safe.
public final class OpenShare {
    private final OwnedShares shares;
    private final ValueKey key;
    private final Claim claim;

    OpenShare(OwnedShares shares, ValueKey key, String secret) {
        this.shares = shares;
        this.key = key;
        this.claim = new Claim(key.text(), secret);
    }

    /// The key of the reference.
    public String key() {
        return claim.key();
    }

    /// Stops the renewals, and sets the time that is left.
    public void keepFor(Duration time) throws InterruptedException {
        if (!time.isPositive() || time.compareTo(Leases.LIFETIME_MAX) > 0) {
            throw new IllegalArgumentException("a value is kept for more than 0 s and at most 365 days, was " + time);
        } else if (!shares.keepFor(claim, time)) {
            throw new SharedValueException("HYP-SHARE-001 no worker has confirmed that it keeps " + key
                    + ": it was closed, or its copies are lost or out of reach; share it again");
        }
    }

    /// Ends the value, unless it was given a time of its own.
    public void close() {
        shares.close(claim);
    }

    Claim claim() {
        return claim;
    }

    @Override
    public String toString() {
        return key.toString();
    }
}
