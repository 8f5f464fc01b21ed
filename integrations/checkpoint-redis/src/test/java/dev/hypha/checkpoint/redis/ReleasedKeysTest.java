package dev.hypha.checkpoint.redis;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.checkpoint.CheckpointStore;
import dev.hypha.checkpoint.CheckpointStores;
import dev.hypha.testkit.ReleasedCheckpoints;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.RedisClient;

@Tag("process")
class ReleasedKeysTest {
    @Test
    void whatAReleaseHasStoredOpensWhole(@TempDir Path folder) throws Exception {
        try (RedisProcess server = new RedisProcess(folder)) {
            try (RedisClient redis = RedisClient.create("127.0.0.1", server.port())) {
                for (List<String> row : ReleasedCheckpoints.rows(ReleasedKeysTest.class, "02c6289/checkpoints.tsv")) {
                    assertEquals(
                            1,
                            redis.hset(
                                    row.get(0).getBytes(US_ASCII),
                                    row.get(1).getBytes(US_ASCII),
                                    HexFormat.of().parseHex(row.get(2))));
                }
            }
            try (CheckpointStore store = CheckpointStores.open("redis", Map.of("url", server.url()))) {
                ReleasedCheckpoints.assertWhole(store, 3_000);
            }
        }
    }
}
