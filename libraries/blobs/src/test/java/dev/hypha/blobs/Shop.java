package dev.hypha.blobs;

import dev.hypha.Shared;
import dev.hypha.annotations.DistributedFunction;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;

/// The functions of the tests.
final class Shop {
    static final Map<String, CountDownLatch> GATES = new ConcurrentHashMap<>();

    static final AtomicReference<MemorySegment> KEPT = new AtomicReference<>();

    record Price(int cents, String text) {}

    record Prices(Map<Integer, Price> byArticle) {
        /// Each article takes about 500 bytes, and costs as much as its number.
        static Prices of(int articles) {
            Map<Integer, Price> prices = new HashMap<>();
            for (int article = 0; article < articles; article++) {
                prices.put(article, new Price(article, "x".repeat(490)));
            }
            return new Prices(prices);
        }
    }

    record Order(int article, List<Optional<Shared<Prices>>> lists) {}

    private Shop() {}

    @DistributedFunction(idempotent = true)
    static int price(Shared<Prices> prices, int article) {
        return prices.get().byArticle().get(article).cents();
    }

    @DistributedFunction
    static Order same(Order order) {
        return order;
    }

    @DistributedFunction
    static int priceAfter(String gate, Shared<Prices> prices, int article) throws InterruptedException {
        GATES.get(gate + " reached").countDown();
        GATES.get(gate).await();
        return price(prices, article);
    }

    @DistributedFunction
    static void clear(Shared<Prices> prices) {
        prices.get().byArticle().clear();
    }

    @DistributedFunction(idempotent = true)
    static long sum(Shared<MemorySegment> file) {
        MemorySegment content = file.get();
        long sum = 0;
        for (long at = 0; at < content.byteSize(); at++) {
            sum += (at % 251 + 1) * content.get(ValueLayout.JAVA_BYTE, at);
        }
        return sum;
    }

    @DistributedFunction(idempotent = true)
    static long size(Shared<MemorySegment> file) {
        return file.get().byteSize();
    }

    /// Has no caller that could take a result.
    @DistributedFunction
    static void openIfPriced(String gate, Shared<Prices> prices, int article) {
        if (price(prices, article) == article) {
            GATES.get(gate).countDown();
        }
    }

    @DistributedFunction
    static void erase(Shared<MemorySegment> file) {
        file.get().fill((byte) 0);
    }

    @DistributedFunction(idempotent = true)
    static int one() {
        return 1;
    }

    @DistributedFunction
    static long keep(Shared<MemorySegment> file) {
        KEPT.set(file.get());
        return size(file);
    }
}
