package dev.hypha.coordination.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.coordination.spi.SharedStore;
import dev.hypha.coordination.spi.StoreAccess;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/// Keeps `NAMESPACE/founding`, and the keys of each [EtcdLog] below `NAMESPACE/GROUP/`.
final class EtcdStore implements SharedStore {
    private final Gateway gateway;
    private final String prefix;
    private final QuotaWatch quota;

    EtcdStore(StoreAccess access) {
        gateway = new Gateway(access);
        prefix = access.namespace() + "/";
        quota = new QuotaWatch(gateway);
    }

    @Override
    public byte[] found(byte[] proposal) throws IOException {
        byte[] key = (prefix + "founding").getBytes(UTF_8);
        JsonNode answer = gateway.post(
                "kv/txn",
                Map.of(
                        "compare",
                        List.of(EtcdLog.isAbsent(key)),
                        "success",
                        List.of(EtcdLog.put(key, proposal)),
                        "failure",
                        List.of(EtcdLog.get(key))));
        return answer.path("succeeded").asBoolean()
                ? proposal
                : EtcdLog.value(EtcdLog.result(answer, 0).orElseThrow());
    }

    @Override
    public SharedStore.Log log(String group) {
        return new EtcdLog(gateway, prefix + group + "/");
    }

    @Override
    public void close() {
        quota.close();
        gateway.close();
    }
}
