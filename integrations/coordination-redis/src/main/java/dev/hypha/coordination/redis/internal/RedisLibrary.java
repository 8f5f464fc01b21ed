package dev.hypha.coordination.redis.internal;

import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.DeclaredKey.Kind;
import dev.hypha.spi.internal.EngineLibrary;
import java.util.List;
import java.util.stream.Stream;

/// What the algorithm `redis` needs of a node.
public final class RedisLibrary implements EngineLibrary {
    /// For [java.util.ServiceLoader].
    public RedisLibrary() {}

    @Override
    public String algorithm() {
        return "redis";
    }

    @Override
    public boolean needsFolder() {
        return false;
    }

    @Override
    public boolean needsMembers() {
        return false;
    }

    @Override
    public List<DeclaredKey> keys() {
        return Stream.concat(
                        Stream.of(new DeclaredKey(
                                "coordination.redis.url",
                                Kind.TEXT,
                                "",
                                "The address of the server, such as rediss://redis:6379/0.")),
                        storeKeys().stream())
                .toList();
    }
}
