package dev.hypha.blobs;

import dev.hypha.DataFile;
import dev.hypha.DistributedRuntime;
import dev.hypha.JoinScope;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.spi.internal.ObjectPath;
import dev.hypha.storage.s3.internal.Proxy;
import dev.hypha.storage.s3.internal.Server;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/// A cluster with a common bucket behind a [Proxy].
@Tag("process")
abstract class BucketFixture extends FileFixture {
    /// Matches the requests of workers, after their method.
    static final String SIGNED = " .*X-Amz-Signature=.*";

    ObjectPath top;
    Proxy proxy;
    Nodes nodes;

    @BeforeEach
    void startProxy() throws IOException {
        top = Server.newPrefix();
        proxy = new Proxy();
    }

    @AfterEach
    void stop() throws IOException {
        Studio.gate(gate()).open.countDown();
        Optional.ofNullable(nodes).ifPresent(Nodes::close);
        if (proxy != null) {
            proxy.close();
        }
    }

    /// Starts one worker, which may use a server.
    ClusterRuntime start(String server) {
        String keys = ", common-bucket: '" + top.resolve("tmp") + "', store-servers: ['" + server + "']";
        nodes = Nodes.start(1, folder, keys, Nodes.PATIENT);
        return nodes.cluster().client();
    }

    ClusterRuntime start() {
        return start(proxy.endpoint());
    }

    long travelledBytes() {
        return nodes.metric("node-1", "files.received")
                + nodes.metric(nodes.cluster().client().self().id().name(), "files.received");
    }

    DataFile object(String key, String content) throws IOException {
        Server.put(top.resolve(key), content);
        return DataFile.at(top.resolve(key).toString());
    }

    List<String> keysBelow(String prefix) throws IOException {
        return Server.store().list(top.resolve(prefix)).stream()
                .map(each -> top.resolve(prefix).relativize(each.path()))
                .toList();
    }

    /// Runs a batch from `in` to `out`, and returns how many results it has found.
    long runBatch(DistributedRuntime runtime, String remembered) throws Exception {
        try (JoinScope<DataFile> scope = runtime.<DataFile>scope().remember(remembered)) {
            for (var each : scope.eachInput(DataFile.list(top + "/in"), StudioCalls::upper)) {
                DataFile result = each.outcome().orThrow();
                result.saveAs(top + "/out//" + result.name());
            }
            return scope.remembered();
        }
    }

    String output(String name) throws IOException {
        return Server.text(top.resolve("out/" + name));
    }
}
