package dev.hypha.coordination.etcd;

import dev.hypha.testkit.coordination.SharedStoreCoordinationContract;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;

@Tag("process")
class EtcdContractTest extends SharedStoreCoordinationContract {
    private EtcdServers etcd;

    @Override
    protected Map<String, String> startStore(Path folder) throws Exception {
        etcd = new EtcdServers(folder, 1);
        return Map.of("algorithm", "etcd", "etcd.endpoints", etcd.endpoints());
    }

    @AfterAll
    void stop() {
        Optional.ofNullable(etcd).ifPresent(EtcdServers::close);
    }
}
