package com.example.shop;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;

@Service
class Prices {
    private static final Logger LOG = LoggerFactory.getLogger(Prices.class);

    record Price(int cents, String node) {}

    @DistributedFunction(idempotent = true)
    Price price(String article) {
        return new Price(10 * article.length() + 2, TaskContext.current().node().name());
    }

    /// Slow enough to stop the application meanwhile.
    @DistributedFunction
    int inventory() throws InterruptedException {
        LOG.info("counting the stock");
        Thread.sleep(Duration.ofSeconds(5));
        return 17;
    }
}
