package dev.hypha.blobs.internal;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.security.Identity;
import dev.hypha.security.internal.rights.Action;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What nodes ask of a worker. Expected refusals are results, so that they do not count as failures of the function.
final class BlobFunctions {
    private BlobFunctions() {}

    @DistributedFunction(name = BlobsLibrary.FUNCTIONS + "offer", idempotent = true)
    static Reply offer(Offer offer) {
        return here().uploads()
                .begin(offer, TaskContext.current(), here().shares().checksumOf(offer.key()));
    }

    @DistributedFunction(name = BlobsLibrary.FUNCTIONS + "write", idempotent = true)
    static Reply write(String upload, long offset, byte[] piece) {
        return here().uploads().write(upload, offset, piece);
    }

    @DistributedFunction(name = BlobsLibrary.FUNCTIONS + "finish", idempotent = true)
    static Reply finish(String upload) throws InterruptedException {
        return here().uploads().finish(upload);
    }

    @DistributedFunction(name = BlobsLibrary.FUNCTIONS + "describe", idempotent = true)
    static Optional<LeaseInfo> describe(String key) {
        Leases leases = here().leases();
        return Optional.ofNullable(leases.find(key)).map(lease -> lease.info(leases.now()));
    }

    /// Returns no bytes if the worker cannot read them.
    @DistributedFunction(name = BlobsLibrary.FUNCTIONS + "read", idempotent = true)
    static byte[] read(String key, long offset) {
        return here().copies().read(key, offset);
    }

    /// Reports that the worker has sent wrong bytes.
    @DistributedFunction(name = BlobsLibrary.FUNCTIONS + "check", idempotent = true)
    static void check(String key) {
        BlobService service = here();
        Optional.ofNullable(service.leases().find(key)).ifPresent(service::checkSoon);
    }

    /// Sets how long values live from now; zero closes their shares.
    ///
    /// @return how many of them the worker has
    @DistributedFunction(name = BlobsLibrary.FUNCTIONS + "renew", idempotent = true)
    static int renew(List<Claim> claims, Duration lifetime) {
        Leases leases = here().leases();
        int found = 0;
        for (Claim each : claims) {
            ValueKey key = ValueKey.parse(each.key());
            @Nullable Lease lease = leases.find(each.key());
            if (key.isOwnedBy(each.secret()) && !lifetime.isPositive()) {
                leases.end(key);
            } else if (key.isOwnedBy(each.secret()) && lease != null) {
                leases.renew(lease, lifetime);
                found++;
            }
        }
        return found;
    }

    @DistributedFunction(name = BlobsLibrary.FUNCTIONS + "list", idempotent = true)
    static List<LeaseInfo> list() {
        Leases leases = here().leases();
        return leases.all().stream().map(lease -> lease.info(leases.now())).toList();
    }

    @DistributedFunction(name = BlobsLibrary.FUNCTIONS + "remove", idempotent = true)
    static boolean remove(String name) {
        List<Identity> callers = TaskContext.current().callerIdentities().stream()
                .map(Identity::new)
                .toList();
        // The right of this function is all that it takes, so the gate only records.
        var _ = NodeBridge.of(TaskContext.current().runtime())
                .gate()
                .admit(callers, Action.change("remove", "the shared value " + name));
        return here().leases().endNamed(name);
    }

    private static BlobService here() {
        return BlobService.of(TaskContext.current().runtime());
    }
}
