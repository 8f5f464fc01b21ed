package dev.hypha.checkpoint.redis;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.CheckpointException.Kind;
import dev.hypha.checkpoint.CheckpointKey;
import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.spi.SealedPiece;
import dev.hypha.checkpoint.spi.SealedStore;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.ConnectionFactory;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.providers.PooledConnectionProvider;
import redis.clients.jedis.resps.ScanResult;

/// Stores pieces in a Redis server that several processes can share: a hash for each scope, `<namespace>:<scope>`,
/// with a field for each piece, `<number>/<part>`.
///
/// **The server's settings decide how durable checkpoints are.** By default the server answers before anything is on
/// a disk. Without `appendonly yes`, a crash or a restart of the server loses all changes since its last snapshot;
/// with `appendfsync everysec`, its default then, about a second; with `appendfsync always`, nothing. A failover to a
/// replica loses what was not replicated, because replication is asynchronous. A `maxmemory-policy` that evicts keys
/// deletes checkpoints. The store logs a warning when it is opened if the server has such settings. State that must
/// survive all of this belongs in files or a database.
///
/// All pieces are in the memory of the server: it needs room for as many checkpoints as are kept, and one more. If it
/// refuses a piece because its memory is full, the error is [Kind#FULL], and nothing has changed.
///
/// Works with one server, also behind a proxy; not with Redis Cluster. Every call ends within a few times the option
/// `timeout` (connect, write, answer, and once more if a connection is found to be broken).
public final class RedisCheckpointStore extends SealedStore {
    private static final Logger LOG = LoggerFactory.getLogger(RedisCheckpointStore.class);
    private static final int CONNECTIONS_MAX = 16;
    private static final int SCAN_COUNT = 1_000;

    private final RedisSettings settings;
    private final PooledConnectionProvider connections;
    private final UnifiedJedis redis;

    private RedisCheckpointStore(RedisSettings settings, PooledConnectionProvider connections) {
        this.settings = settings;
        this.connections = connections;
        // Not a RedisClient: Spring Boot 4.0 selects Jedis 7.0, which lacks it.
        this.redis = new UnifiedJedis(connections, settings.client().getRedisProtocol()) {};
    }

    /// Opens a store: connects to the server, and checks how durable it is.
    ///
    /// @param options as in `docs/checkpoints.md`; `url` is required
    /// @return the store
    /// @throws CheckpointException if an option is invalid, the server cannot be reached, or it refuses the
    ///     password
    public static CheckpointStore open(Map<String, String> options) {
        return dev.hypha.checkpoint.CheckpointStores.open("redis", options);
    }

    static RedisCheckpointStore open(RedisSettings settings) {
        ConnectionPoolConfig pool = new ConnectionPoolConfig();
        pool.setMaxTotal(CONNECTIONS_MAX);
        pool.setMaxIdle(CONNECTIONS_MAX);
        pool.setMaxWait(settings.timeout());
        pool.setTestWhileIdle(false);
        pool.setJmxEnabled(false);
        ConnectionFactory connections = new ConnectionFactory(settings.sockets(), settings.client());
        RedisCheckpointStore store =
                new RedisCheckpointStore(settings, new PooledConnectionProvider(connections, pool));
        try {
            store.warnOfDurability();
        } catch (CheckpointException e) {
            store.close();
            throw e;
        }
        return store;
    }

    private void warnOfDurability() {
        String info = call("cannot be opened", redis -> redis.info("persistence") + redis.info("memory"));
        if (info.contains("aof_enabled:0")) {
            LOG.warn(
                    "the checkpoint store {} is in a server without 'appendonly yes': a crash or restart of that"
                            + " server loses checkpoints that were committed",
                    this);
        }
        if (info.contains("maxmemory_policy:allkeys")) {
            LOG.warn(
                    "the checkpoint store {} is in a server that evicts keys when its memory is full, checkpoints among"
                            + " them; set 'maxmemory-policy noeviction' there",
                    this);
        }
    }

    // ---- access to the server

    /// Runs an action that may be repeated. It is repeated once if the connection was broken, as all connections
    /// in the pool are after the server has restarted.
    private <T> T call(String what, Function<UnifiedJedis, T> action) {
        try {
            return action.apply(redis);
        } catch (JedisException e) {
            if (!needsNewConnection(e)) {
                throw failure(what, e);
            }
            dropIdle();
            if (isTimeout(e)) {
                throw failure(what, e);
            }
        }
        return callOnce(what, action);
    }

    private <T> T callOnce(String what, Function<UnifiedJedis, T> action) {
        try {
            return action.apply(redis);
        } catch (JedisException e) {
            if (needsNewConnection(e)) {
                dropIdle();
            }
            throw failure(what, e);
        }
    }

    private void dropIdle() {
        connections.getPool().clear();
    }

    /// After a failover behind one name, the open connections lead to a replica.
    private static boolean needsNewConnection(JedisException e) {
        return e instanceof JedisConnectionException || isFromReplica(e);
    }

    private static boolean isFromReplica(JedisException e) {
        return String.valueOf(e.getMessage()).startsWith("READONLY");
    }

    private static boolean isTimeout(Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof SocketTimeoutException) {
                return true;
            }
        }
        return false;
    }

    private CheckpointException failure(String what, JedisException e) {
        String reason = String.valueOf(e.getMessage());
        if (e instanceof JedisAccessControlException || reason.startsWith("NOPERM") || reason.startsWith("NOAUTH")) {
            return new CheckpointException(
                    Kind.CONFIGURATION,
                    "the store " + this + " " + what
                            + " as the server refuses the user or the password; see the options"
                            + " username, password-file and password-variable",
                    e);
        }
        if (e instanceof JedisDataException && reason.startsWith("OOM")) {
            return new CheckpointException(
                    Kind.FULL,
                    "the store " + this + " " + what + " as the server's memory is full; raise its maxmemory, or keep"
                            + " fewer checkpoints",
                    e);
        }
        return new CheckpointException(
                Kind.UNAVAILABLE,
                "the store " + this + " " + what
                        + (isFromReplica(e)
                                ? " as the server is a replica; name the primary"
                                : "; see that the server runs and can be reached"),
                e);
    }

    // ---- the operations of a store

    private byte[] hash(String scope) {
        return bytes(settings.namespace() + ':' + scope);
    }

    private static byte[] field(CheckpointKey key) {
        return bytes(key.number() + "/" + key.part());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    protected void saveSealed(CheckpointKey key, SealedPiece piece) {
        long unusedAdded =
                call("cannot store " + key, redis -> redis.hset(hash(key.scope()), field(key), piece.toBytes()));
    }

    @Override
    protected void saveAllSealed(Map<CheckpointKey, SealedPiece> pieces) {
        inBatches(pieces, this::saveBatch);
    }

    private void saveBatch(Map<CheckpointKey, SealedPiece> batch) {
        boolean unusedDone = call("cannot store all of " + describe(batch.keySet()), redis -> {
            try (Pipeline pipeline = new Pipeline(connections.getConnection(), true)) {
                batch.forEach((key, piece) -> pipeline.hset(hash(key.scope()), field(key), piece.toBytes()));
                for (Object answer : pipeline.syncAndReturnAll()) {
                    if (answer instanceof JedisException refused) {
                        throw refused;
                    }
                }
                return true;
            }
        });
    }

    /// Creating a piece must not be repeated. So this first asks whether it exists, which may be repeated and
    /// finds broken connections, so that the creation uses a working one.
    @Override
    protected boolean createSealed(CheckpointKey key, SealedPiece piece) {
        byte[] hash = hash(key.scope());
        byte[] field = field(key);
        String what = "cannot store " + key;
        return !call(what, redis -> redis.hexists(hash, field))
                && callOnce(what, redis -> redis.hsetnx(hash, field, piece.toBytes()) == 1);
    }

    @Override
    protected Map<CheckpointKey, ByteBuffer> loadSealed(Collection<CheckpointKey> keys) {
        Map<CheckpointKey, ByteBuffer> found = LinkedHashMap.newLinkedHashMap(keys.size());
        byScope(keys).forEach((scope, some) -> {
            byte[][] fields = some.stream().map(RedisCheckpointStore::field).toArray(byte[][]::new);
            List<byte[]> values = call("cannot load " + describe(some), redis -> redis.hmget(hash(scope), fields));
            for (int i = 0; i < some.size(); i++) {
                if (values.get(i) != null) {
                    found.put(some.get(i), ByteBuffer.wrap(values.get(i)));
                }
            }
        });
        return found;
    }

    /// Deletes at most as much in one command as is saved in one. The server answers nobody while it frees memory,
    /// so deleting gigabytes in one command could take longer than the timeout.
    @Override
    protected void remove(Collection<CheckpointKey> keys) {
        if (keys.size() == 1) {
            removeBatch(keys);
        } else {
            batches(lengths(keys)).forEach(this::removeBatch);
        }
    }

    private Map<CheckpointKey, Long> lengths(Collection<CheckpointKey> keys) {
        return call("cannot delete " + describe(keys), redis -> {
            Map<CheckpointKey, Response<Long>> answers = LinkedHashMap.newLinkedHashMap(keys.size());
            try (Pipeline pipeline = new Pipeline(connections.getConnection(), true)) {
                keys.forEach(key -> answers.put(key, pipeline.hstrlen(hash(key.scope()), field(key))));
            }
            Map<CheckpointKey, Long> lengths = LinkedHashMap.newLinkedHashMap(keys.size());
            answers.forEach((key, length) -> lengths.put(key, length.get()));
            return lengths;
        });
    }

    private void removeBatch(Collection<CheckpointKey> keys) {
        byScope(keys).forEach((scope, some) -> {
            byte[][] fields = some.stream().map(RedisCheckpointStore::field).toArray(byte[][]::new);
            long unusedDeleted = call("cannot delete " + describe(some), redis -> redis.hdel(hash(scope), fields));
        });
    }

    private static Map<String, List<CheckpointKey>> byScope(Collection<CheckpointKey> keys) {
        Map<String, List<CheckpointKey>> byScope = new LinkedHashMap<>();
        keys.forEach(key ->
                byScope.computeIfAbsent(key.scope(), _ -> new ArrayList<>()).add(key));
        return byScope;
    }

    @Override
    protected Collection<CheckpointKey> find(String scope) {
        List<CheckpointKey> found = new ArrayList<>();
        for (byte[] field : call("cannot list " + scope, redis -> redis.hkeys(hash(scope)))) {
            found.add(key(scope, new String(field, StandardCharsets.US_ASCII)));
        }
        return found;
    }

    private CheckpointKey key(String scope, String field) {
        int slash = field.indexOf('/');
        try {
            return new CheckpointKey(scope, Long.parseLong(field, 0, slash, 10), field.substring(slash + 1));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new CheckpointException(
                    Kind.CORRUPT,
                    "there is a field in the hash of " + scope + " in " + this
                            + " that no store has made; give the store a namespace of its own",
                    e);
        }
    }

    @Override
    protected Collection<String> findScopes() {
        String prefix = settings.namespace() + ':';
        ScanParams matching = new ScanParams().match(prefix + "*").count(SCAN_COUNT);
        Set<String> found = new LinkedHashSet<>();
        String cursor = ScanParams.SCAN_POINTER_START;
        do {
            String from = cursor;
            ScanResult<String> some = call("cannot list the scopes", redis -> redis.scan(from, matching, "hash"));
            some.getResult().forEach(hash -> found.add(hash.substring(prefix.length())));
            cursor = some.getCursor();
        } while (!cursor.equals(ScanParams.SCAN_POINTER_START));
        return found;
    }

    private static String describe(Collection<CheckpointKey> keys) {
        return keys.size() == 1 ? keys.iterator().next().toString() : keys.size() + " pieces";
    }

    @Override
    protected void release() {
        redis.close();
    }

    @Override
    public String toString() {
        return settings.toString();
    }
}
