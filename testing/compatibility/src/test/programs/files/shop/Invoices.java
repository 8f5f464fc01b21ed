package shop;

import dev.hypha.CallFailedException;
import dev.hypha.DataFile;
import dev.hypha.NodeId;
import dev.hypha.Placement;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.cluster.ClusterRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// A client of today that passes files, which released nodes know nothing of.
public class Invoices {
    @DistributedFunction
    static DataFile same(DataFile invoice) {
        return invoice;
    }

    /// @param arguments an endpoint, a file, and a released node
    public static void main(String[] arguments) throws IOException, InterruptedException {
        try (ClusterRuntime runtime = ClusterRuntime.builder()
                .cluster("shop")
                .client()
                .peers(arguments[0])
                .connectTimeout(Duration.ofMinutes(2))
                .start()) {
            DataFile invoice = DataFile.of(Path.of(arguments[1]));
            StringBuilder read = new StringBuilder();
            for (int i = 0; i < 10; i++) {
                read.append(Files.readString(runtime.spawn(InvoicesCalls.same(invoice)).join().path()));
            }
            System.out.println("has read " + read);
            try {
                runtime.spawn(InvoicesCalls.same(invoice).on(Placement.onNode(new NodeId(arguments[2])))).join();
            } catch (CallFailedException e) {
                System.out.println("the pinned call says " + e.getMessage());
            }
        }
    }
}
