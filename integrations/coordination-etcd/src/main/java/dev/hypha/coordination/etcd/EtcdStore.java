package dev.hypha.coordination.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.coordination.spi.SharedStore;
import dev.hypha.coordination.spi.StoreAccess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Keeps `NAMESPACE/founding`, `NAMESPACE/note/NAME`, and the keys of each [EtcdLog] below `NAMESPACE/GROUP/`.
final class EtcdStore implements SharedStore {
    /// What is left of its lease tells the age of a note. A new leader of etcd lets it begin again.
    private static final Duration NOTE_TTL = Duration.ofDays(400);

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

    private byte[] noteKey(String name) {
        return (prefix + "note/" + name).getBytes(UTF_8);
    }

    @Override
    public void putNote(String name, byte[] content) throws IOException {
        String lease = gateway.post("lease/grant", Map.of("TTL", NOTE_TTL.toSeconds()))
                .path("ID")
                .asText();
        JsonNode before = gateway.post(
                        "kv/put", Map.of("key", noteKey(name), "value", content, "lease", lease, "prev_kv", true))
                .path("prev_kv");
        if (before.has("lease")) {
            var _ = gateway.post(
                    "lease/revoke", Map.of("ID", before.path("lease").asText()));
        }
    }

    @Override
    public Optional<Note> note(String name) throws IOException {
        JsonNode pair = gateway.post("kv/range", Map.of("key", noteKey(name)))
                .path("kvs")
                .path(0);
        if (!pair.has("lease")) {
            return Optional.empty();
        }
        long left = gateway.post(
                        "lease/timetolive", Map.of("ID", pair.path("lease").asText()))
                .path("TTL")
                .asLong();
        // etcd cuts the fraction off. A lease that has just been replaced has -1.
        return left <= 0
                ? Optional.empty()
                : Optional.of(new Note(
                        EtcdLog.value(pair), Duration.ofSeconds(Math.max(0, NOTE_TTL.toSeconds() - left - 1))));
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
