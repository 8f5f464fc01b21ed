package dev.hypha.samples.durable;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.durable.Durable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.UUID;

/// An order that is fulfilled in steps, whatever is killed meanwhile.
///
/// Look at [#fulfil]. After a crash it runs again from the top, and steps that had finished answer from the store. So
/// the parcel always has the receipt of the one charge that counts, although each charge makes up a new one.
final class Orders {
    private Orders() {}

    record Parcel(int order, String receipt) {}

    @DistributedFunction(idempotent = true)
    static Parcel fulfil(int order, String journal) throws InterruptedException {
        Durable durable = Durable.current();
        String receipt =
                durable.step("charge", OrdersCalls.charge(order, journal)).join();
        durable.sleep("cooling-off", Duration.ofSeconds(1));
        return durable.step("ship", OrdersCalls.ship(order, receipt, journal)).join();
    }

    @DistributedFunction(idempotent = true)
    static String charge(int order, String journal) throws IOException, InterruptedException {
        String receipt = UUID.randomUUID().toString();
        work(journal, "charge " + order + " " + receipt);
        return receipt;
    }

    @DistributedFunction(idempotent = true)
    static Parcel ship(int order, String receipt, String journal) throws IOException, InterruptedException {
        work(journal, "ship " + order + " " + receipt);
        return new Parcel(order, receipt);
    }

    /// Stands for an effect in another system.
    private static void work(String journal, String line) throws IOException, InterruptedException {
        Files.writeString(Path.of(journal), line + "\n", StandardOpenOption.APPEND);
        Thread.sleep(50);
    }
}
