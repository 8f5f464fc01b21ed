package shop;

import dev.hypha.Shared;
import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.blobs.Share;
import dev.hypha.blobs.Sharing;
import org.apache.logging.log4j.LogManager;

/// A unit with Maven's default scopes, so with Hypha's own jars.
public final class Shop {
    public record Tariff(long cents) {}

    @DistributedFunction
    static long price(Shared<Tariff> tariff) {
        return tariff.get().cents();
    }

    @DistributedFunction
    static boolean works() throws InterruptedException {
        LogManager.getLogger(Shop.class).info("checking");
        var runtime = TaskContext.current().runtime();
        try (Share<Tariff> tariff = Sharing.of(runtime).put(new Tariff(5))) {
            return runtime.spawn(ShopCalls.price(tariff.ref())).join() == 5;
        }
    }
}
