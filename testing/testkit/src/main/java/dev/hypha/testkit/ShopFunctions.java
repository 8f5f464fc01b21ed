package dev.hypha.testkit;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.WireType;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Functions with the types and exceptions of an existing application.
final class ShopFunctions {
    interface Payment {}

    @WireType
    record Card(String digits) implements Payment {}

    record Cheque() implements Payment {}

    record Order(Payment payment, Date placed, Map<String, Object> details, List<Map.Entry<String, Number>> lines) {}

    static final class OutOfStock extends Exception {
        final List<String> articles;
        final Payment refunded = new Card("42");
        final Map<String, Object> details = Map.of("left", 0, "card", refunded);

        OutOfStock(List<String> articles) {
            super("no more " + articles);
            this.articles = articles;
        }
    }

    private ShopFunctions() {}

    /// Fails once, and returns the order from its checkpoint.
    @DistributedFunction(idempotent = true, checkpoint = Order.class)
    static Order resume(Order order) {
        Optional<Order> kept = TaskContext.current().restored(Order.class);
        TaskContext.current().checkpoint(order);
        return kept.orElseThrow();
    }

    @DistributedFunction
    static int reserve(String article, int nesting) throws OutOfStock, InterruptedException {
        if (nesting == 0) {
            throw new OutOfStock(List.of(article));
        }
        return TaskContext.current()
                .runtime()
                .spawn(ShopFunctionsCalls.reserve(article, nesting - 1))
                .join();
    }
}
