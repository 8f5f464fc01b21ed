package dev.hypha.coordination.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.coordination.spi.SharedStore;
import dev.hypha.coordination.spi.StoreAccess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import redis.clients.jedis.params.SetParams;

/// Keeps `NAMESPACE:founding`, `NAMESPACE:note:NAME`, and the keys of each [RedisLog] after `NAMESPACE:GROUP:`.
final class RedisStore implements SharedStore {
    /// What is left of it tells the age of a note. `TIME` would need a further right.
    private static final Duration NOTE_TTL = Duration.ofDays(400);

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
            if (!redis.exists(key)) { // a full Redis refuses any SET
                redis.set(key, proposal, SetParams.setParams().nx());
            }
            return redis.get(key);
        });
    }

    private byte[] noteKey(String name) {
        return (prefix + "note:" + name).getBytes(UTF_8);
    }

    @Override
    public void putNote(String name, byte[] content) throws IOException {
        var _ = connections.use(
                redis -> redis.set(noteKey(name), content, SetParams.setParams().px(NOTE_TTL.toMillis())));
    }

    @Override
    public Optional<Note> note(String name) throws IOException {
        List<?> found = (List<?>) connections.use(redis -> redis.eval(
                "return {redis.call('PTTL', KEYS[1]), redis.call('GET', KEYS[1])}".getBytes(UTF_8), 1, noteKey(name)));
        long left = (Long) found.getFirst();
        return left < 0
                ? Optional.empty()
                : Optional.of(
                        new Note((byte[]) found.get(1), Duration.ofMillis(Math.max(0, NOTE_TTL.toMillis() - left))));
    }

    @Override
    public OptionalLong capacity() {
        return connections.capacity();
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
