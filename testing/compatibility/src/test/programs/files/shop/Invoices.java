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
import java.util.List;
import java.util.function.Consumer;

/// A client of today that passes files, which released nodes know nothing of.
public class Invoices {
    @DistributedFunction
    static DataFile same(DataFile invoice) {
        return invoice;
    }

    /// @param arguments a file and a released node
    public static void run(ClusterRuntime runtime, List<String> arguments, Consumer<String> out)
            throws IOException, InterruptedException {
        DataFile invoice = DataFile.of(Path.of(arguments.get(0)));
        StringBuilder read = new StringBuilder();
        for (int i = 0; i < 10; i++) {
            read.append(Files.readString(runtime.spawn(InvoicesCalls.same(invoice)).join().path()));
        }
        out.accept("has read " + read);
        try {
            runtime.spawn(InvoicesCalls.same(invoice).on(Placement.onNode(new NodeId(arguments.get(1))))).join();
        } catch (CallFailedException e) {
            out.accept("the pinned call says " + e.getMessage());
        }
    }
}
