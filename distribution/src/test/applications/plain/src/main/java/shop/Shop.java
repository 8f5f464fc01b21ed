package shop;

import dev.hypha.DistributedRuntime;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.coordination.Coordination;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/// Starts a worker and a client from two files, and uses records, a register, and the application's own Netty.
public final class Shop {
    public record Order(List<String> articles, Instant placed, Optional<LocalDate> due) {}

    @DistributedFunction
    static String confirm(Order order) {
        return order.articles() + " for " + TaskContext.current().callerIdentities();
    }

    public static void main(String[] files) throws Exception {
        if (Shop.class.getResource("/io/netty") != null) {
            ((java.util.concurrent.ExecutorService) Class.forName("io.netty.channel.nio.NioEventLoopGroup")
                            .getConstructor()
                            .newInstance())
                    .shutdown();
        }
        try (DistributedRuntime worker = DistributedRuntime.open(Path.of(files[0]));
                DistributedRuntime client = DistributedRuntime.open(Path.of(files[1]))) {
            var orders = Coordination.of(worker).registers("orders", Order.class);
            orders.put("1", new Order(List.of("tea"), Instant.EPOCH, Optional.of(LocalDate.EPOCH)));
            System.out.println(
                    client.spawn(ShopCalls.confirm(orders.get("1").orElseThrow().value()))
                            .join());
        }
    }
}
