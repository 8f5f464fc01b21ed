package dev.hypha.coordination.redis;

import dev.hypha.testkit.coordination.StoredLog;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.Jedis;

/// A node continues with the files of a Redis in which a release has kept its log.
@Timeout(180)
@Tag("process")
class ReleasedRedisTest {
    /// Writes the fixture into a folder. It has plain commands, which other versions of Redis read too.
    public static void main(String[] arguments) throws Exception {
        try (RedisServer redis = new RedisServer(Path.of(arguments[0]), "--aof-use-rdb-preamble", "no");
                Jedis client = new Jedis("127.0.0.1", redis.port, 60_000)) {
            StoredLog.write(
                    settings(redis),
                    () -> client.keys("*head").stream().anyMatch(head -> client.hexists(head, "manifest")));
            client.keys("*leader").forEach(client::del); // they expire by the clock of this machine
        }
        System.exit(0);
    }

    private static Map<String, String> settings(RedisServer redis) {
        return Map.of("algorithm", "redis", "redis.url", redis.url());
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named("redis.zip");
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void registersAndLocksAreThere(Path fixture, @TempDir Path folder) throws Exception {
        Fixtures.unpack(fixture, folder);
        try (RedisServer redis = new RedisServer(folder)) {
            StoredLog.assertWhole(settings(redis));
        }
    }
}
