package dev.hypha.samples.dev;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.Console;
import dev.hypha.console.Tokens;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableOptions;
import dev.hypha.samples.workers.Folders;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Loads the classes of durable calls, coordination and the console, for the archive of `SampleJvms`. The launcher's
/// training leaves them out, but many JVMs of these tests need them.
public final class DevTraining {
    private DevTraining() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("hypha-dev-training");
        String token = Tokens.random();
        try (ClusterRuntime node = ClusterRuntime.builder()
                        .listen("tcp://127.0.0.1:0")
                        .coordination(Map.of("algorithm", "single"))
                        .start();
                Console console = Console.builder(node)
                        .token("training", token)
                        .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .start()) {
            Durable durable = Durable.start(node, DurableOptions.sqlite(folder.resolve("durable.db")));
            var refund = durable.submit("refund", RefundsCalls.refund(1));
            durable.signal("refund", "approved", true);
            var _ = refund.join();
            for (String route : List.of("overview", "tasks", "durable/calls")) {
                URLConnection request =
                        console.address().resolve("api/v1/" + route).toURL().openConnection(Proxy.NO_PROXY);
                request.setRequestProperty("Authorization", "Bearer " + token);
                request.getInputStream().close();
            }
        } finally {
            Folders.delete(folder);
        }
    }
}
