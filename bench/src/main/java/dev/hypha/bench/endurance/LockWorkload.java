package dev.hypha.bench.endurance;

import dev.hypha.DistributedRuntime;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.Hold;
import java.time.Duration;

/// Takes one lock again and again, and between these one of a name that never comes back. Tokens must grow.
final class LockWorkload implements Workload {
    private static final Duration TTL = Duration.ofSeconds(5);

    private final Coordination coordination;
    private long names;
    private long lastToken;

    LockWorkload(DistributedRuntime client) {
        this.coordination = Coordination.of(client);
    }

    @Override
    public String unit() {
        return "locks";
    }

    @Override
    public int step() throws InterruptedException {
        try (Hold shared = coordination.lock("soak", TTL, TTL);
                Hold _ = coordination.lock("soak/" + names++, TTL, TTL)) {
            if (shared.token() <= lastToken) {
                throw new IllegalStateException("the token " + shared.token() + " of a lock follows " + lastToken);
            }
            lastToken = shared.token();
            return 2;
        } catch (CoordinationException e) {
            return 0;
        }
    }
}
