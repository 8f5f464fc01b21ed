package dev.hypha.coordination.redis;

import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.spi.SharedStore;
import dev.hypha.coordination.spi.StoreAccess;
import dev.hypha.spi.internal.NodeLog;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.slf4j.Logger;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/// Connections to a server that cannot lose a write. Each new one checks that, and open ones warn of a change.
/// Thread safe.
final class Connections implements AutoCloseable {
    private static final Logger LOG = NodeLog.of(Coordination.class);
    private static final int DEFAULT_PORT = 6379;
    private static final long REVIEW_NANOS = Duration.ofSeconds(2).toNanos();

    private static final Map<String, String> REQUIRED = new TreeMap<>(Map.of(
            "appendonly",
            "yes",
            "appendfsync",
            "always",
            "no-appendfsync-on-rewrite",
            "no",
            "maxmemory-policy",
            "noeviction",
            "cluster-enabled",
            "no"));

    private final StoreAccess access;
    private final URI url;
    private final Optional<SSLSocketFactory> tls;
    private final Deque<Jedis> idle = new ConcurrentLinkedDeque<>();
    private final AtomicLong reviewedAt = new AtomicLong(System.nanoTime());
    private volatile List<String> warnedOf = List.of();
    private volatile long maxMemory;
    private volatile boolean isClosed;

    Connections(StoreAccess access) {
        this.access = access;
        this.url = access.address(
                "url",
                access.find("url")
                        .orElseThrow(() -> access.wrong(
                                "url", "is missing; set it to the address of Redis, such as rediss://redis:6379")),
                "redis");
        if (!url.getPath().matches("(/[0-9]{0,5})?")) {
            throw access.wrong("url", "must name the database by its number, was '" + url.getPath() + "'");
        }
        this.tls = url.getScheme().equals("rediss") ? Optional.of(access.tls().getSocketFactory()) : Optional.empty();
    }

    <T> T use(Function<Jedis, T> work) throws IOException {
        Jedis connection = idle.poll();
        try {
            if (connection == null) {
                connection = connect();
                check(connection);
            } else {
                review(connection);
            }
            T result = work.apply(connection);
            idle.push(connection);
            connection = null;
            return result;
        } catch (JedisException | IOException e) {
            String message = "Redis at " + url + ": " + reason(e);
            if (isFull(e)) {
                throw new SharedStore.Full(message, e);
            }
            closeIdle(); // they may lead to a server that has restarted
            throw new IOException(message, e);
        } finally {
            Optional.ofNullable(connection).ifPresent(Connections::discard);
            if (isClosed) {
                closeIdle();
            }
        }
    }

    private Jedis connect() throws IOException {
        var config = DefaultJedisClientConfig.builder()
                .protocol(RedisProtocol.RESP2) // otherwise Jedis warns at each connection
                .database(
                        url.getPath().length() > 1
                                ? Integer.parseInt(url.getPath().substring(1))
                                : 0);
        access.find("username").ifPresent(config::user);
        access.password().ifPresent(config::password);
        return new Jedis(this::socket, config.build());
    }

    private Socket socket() {
        int port = url.getPort() < 0 ? DEFAULT_PORT : url.getPort();
        int millis = (int) access.timeout().toMillis();
        Socket socket = new Socket();
        try {
            try {
                socket.setTcpNoDelay(true);
                socket.setSoTimeout(millis);
                socket.connect(new InetSocketAddress(url.getHost(), port), millis);
                return tls.isPresent() ? secured(socket, port) : socket;
            } catch (IOException e) {
                socket.close();
                throw e;
            }
        } catch (IOException e) {
            throw new JedisConnectionException(e.toString(), e);
        }
    }

    private Socket secured(Socket socket, int port) throws IOException {
        SSLSocket secured = (SSLSocket) tls.orElseThrow().createSocket(socket, url.getHost(), port, true);
        SSLParameters parameters = secured.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secured.setSSLParameters(parameters);
        secured.startHandshake();
        return secured;
    }

    /// The server's `maxmemory`, if it has one.
    OptionalLong capacity() {
        long bytes = maxMemory;
        return bytes > 0 ? OptionalLong.of(bytes) : OptionalLong.empty();
    }

    private void check(Jedis connection) throws IOException {
        List<String> wrong = wrongSettings(connection);
        if (!wrong.isEmpty()) {
            throw new IOException(refusal(wrong));
        }
    }

    private static String refusal(List<String> wrong) {
        return "HYP-COORD-014 it could lose writes, so that two nodes hold one lock: " + String.join("; ", wrong);
    }

    private void review(Jedis connection) {
        long before = reviewedAt.get();
        long now = System.nanoTime();
        if (now - before >= REVIEW_NANOS && reviewedAt.compareAndSet(before, now)) {
            List<String> wrong = wrongSettings(connection);
            if (!wrong.isEmpty() && !wrong.equals(warnedOf)) {
                LOG.warn("Redis at {}: {}. Coordination stops at its next new connection", url, refusal(wrong));
            }
            warnedOf = wrong;
        }
    }

    /// A replica that takes over may lack acknowledged writes, even after `WAIT`, and tokens would then repeat.
    private List<String> wrongSettings(Jedis connection) {
        maxMemory = Long.parseLong(connection.configGet("maxmemory").getOrDefault("maxmemory", "0"));
        List<String> wrong = new ArrayList<>();
        REQUIRED.forEach((name, wanted) -> {
            String value = connection.configGet(name).getOrDefault(name, wanted);
            if (!value.equals(wanted)) {
                wrong.add("'" + name + "' is '" + value + "' and must be '" + wanted + "'");
            }
        });
        if (!connection
                .info("replication")
                .lines()
                .toList()
                .containsAll(List.of("role:master", "connected_slaves:0"))) {
            wrong.add("it is a replica or has one, and must stand alone");
        }
        return wrong;
    }

    private static boolean isFull(Exception failure) {
        return String.valueOf(failure.getMessage()).contains("OOM ");
    }

    private String reason(Exception failure) {
        String text = String.valueOf(failure.getMessage());
        if (text.matches("(WRONGPASS|NOAUTH).*")) {
            return text + "; check coordination.redis.username and password-file";
        } else if (text.matches("(?i)ERR unknown command .config.*")) {
            return "HYP-COORD-014 it has no command CONFIG, so Hypha cannot check that it loses no write. Managed services"
                    + " such as ElastiCache hide that command, and do not qualify; set coordination.algorithm to raft or"
                    + " etcd, or run one Redis server yourself";
        } else if (text.matches("(NOPERM|ERR unknown command).*")) {
            return text + "; allow CONFIG GET, INFO, EVAL, and reading and writing " + access.namespace() + ":*";
        }
        return isFull(failure) ? text + "; raise its maxmemory" : text;
    }

    private static void discard(Jedis connection) {
        try {
            connection.close();
        } catch (JedisException e) {
            // It is broken already.
        }
    }

    private void closeIdle() {
        for (Jedis each = idle.poll(); each != null; each = idle.poll()) {
            discard(each);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        closeIdle();
    }
}
