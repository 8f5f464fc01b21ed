package dev.hypha.coordination.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.coordination.Hold;
import dev.hypha.coordination.Registers;
import dev.hypha.coordination.Versioned;
import dev.hypha.testkit.coordination.SharedStoreCoordinationContract;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("process")
class RedisContractTest extends SharedStoreCoordinationContract {
    private RedisServer redis;

    @Override
    protected Map<String, String> startStore(Path folder) throws IOException {
        redis = new RedisServer(folder);
        return Map.of("algorithm", "redis", "redis.url", redis.url() + "/2");
    }

    @AfterAll
    void stop() {
        Optional.ofNullable(redis).ifPresent(RedisServer::close);
    }

    @Test
    void registersAndHoldsOutlastAKillOfTheServer() throws Exception {
        Registers<Long> numbers = there().registers("killed", Long.class);
        try (Hold hold = there().lock("killed", Duration.ofMinutes(2), Duration.ofMinutes(1))) {
            Versioned<Long> before = numbers.put("count", 1L);

            redis.killAndRestart();

            assertEquals(Optional.of(before), numbers.get("count"));
            assertTrue(numbers.put("count", 2L, hold.condition()).revision() > before.revision());
        }
    }
}
