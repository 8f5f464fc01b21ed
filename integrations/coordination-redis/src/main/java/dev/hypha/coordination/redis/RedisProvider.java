package dev.hypha.coordination.redis;

import dev.hypha.coordination.spi.SharedStore;
import dev.hypha.coordination.spi.StoreAccess;

/// Opens the store of the algorithm `redis`.
public final class RedisProvider implements SharedStore.Provider {
    /// For [java.util.ServiceLoader].
    public RedisProvider() {}

    @Override
    public String algorithm() {
        return "redis";
    }

    @Override
    public SharedStore open(StoreAccess access) {
        return new RedisStore(access);
    }
}
