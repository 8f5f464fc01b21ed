package dev.hypha.coordination.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.coordination.spi.SharedStore;
import dev.hypha.coordination.spi.StoreAccess;
import java.io.IOException;
import redis.clients.jedis.params.SetParams;

/// Keeps `NAMESPACE:founding`, and the keys of each [RedisLog] after `NAMESPACE:GROUP:`.
final class RedisStore implements SharedStore {
    private final Connections connections;
    private final String prefix;

    RedisStore(StoreAccess access) {
        connections = new Connections(access);
        prefix = access.namespace() + ":";
    }

    @Override
    public byte[] found(byte[] proposal) throws IOException {
        byte[] key = (prefix + "founding").getBytes(UTF_8);
        return connections.use(redis -> {
            redis.set(key, proposal, SetParams.setParams().nx());
            return redis.get(key);
        });
    }

    @Override
    public SharedStore.Log log(String group) {
        return new RedisLog(connections, prefix + group + ":");
    }

    @Override
    public void close() {
        connections.close();
    }
}
