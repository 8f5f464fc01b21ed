package dev.hypha.coordination.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.coordination.spi.SharedStore;
import dev.hypha.coordination.spi.SharedStore.Head;
import dev.hypha.coordination.spi.SharedStore.Leader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The keys of one group:
///
/// | key | value |
/// |---|---|
/// | `leader` | the member; it has a lease, and the revision of its creation is the term |
/// | `last` | the index of the last entry |
/// | `log/INDEX` | an entry |
/// | `part/SNAPSHOT/NUMBER`, `manifest` | the snapshot |
final class EtcdLog implements SharedStore.Log {
    private static final int ENTRIES_PER_READ = 64;

    private final Gateway gateway;
    private final String prefix;

    /// The lease of the last term that this member has begun.
    private volatile String lease = "0";

    EtcdLog(Gateway gateway, String prefix) {
        this.gateway = gateway;
        this.prefix = prefix;
    }

    private byte[] key(String name) {
        return (prefix + name).getBytes(UTF_8);
    }

    private byte[] entryKey(long index) {
        String digits = Long.toString(index);
        return key("log/" + "0".repeat(19 - digits.length()) + digits);
    }

    private static byte[] text(Object value) {
        return value.toString().getBytes(UTF_8);
    }

    static Map<String, ?> isAbsent(byte[] key) {
        return Map.of("key", key, "target", "CREATE", "create_revision", 0);
    }

    private static Map<String, ?> has(byte[] key, byte[] value) {
        return Map.of("key", key, "target", "VALUE", "value", value);
    }

    static Map<String, ?> put(byte[] key, byte[] value) {
        return Map.of("request_put", Map.of("key", key, "value", value));
    }

    static Map<String, ?> get(byte[] key) {
        return Map.of("request_range", Map.of("key", key));
    }

    private static Map<String, ?> delete(byte[] from, byte[] to) {
        return Map.of("request_delete_range", Map.of("key", from, "range_end", to));
    }

    /// What a [#get] of a transaction has found.
    static Optional<JsonNode> result(JsonNode answer, int position) {
        return Optional.ofNullable(answer.path("responses")
                .path(position)
                .path("response_range")
                .path("kvs")
                .get(0));
    }

    static byte[] value(JsonNode pair) {
        return Base64.getDecoder().decode(pair.path("value").asText());
    }

    private boolean asLeader(Leader leader, List<Map<String, ?>> conditions, List<Map<String, ?>> changes)
            throws IOException {
        List<Map<String, ?>> all = new ArrayList<>(conditions);
        all.add(Map.of("key", key("leader"), "target", "CREATE", "create_revision", Long.toString(leader.term())));
        all.add(has(key("leader"), text(leader.member()))); // a restored etcd uses its revisions again
        return gateway.post("kv/txn", Map.of("compare", all, "success", changes))
                .path("succeeded")
                .asBoolean();
    }

    @Override
    public Head head() throws IOException {
        JsonNode answer = gateway.post(
                "kv/txn", Map.of("success", List.of(get(key("leader")), get(key("last")), get(key("manifest")))));
        return new Head(
                result(answer, 0)
                        .map(pair -> new Leader(
                                new String(value(pair), UTF_8),
                                pair.path("create_revision").asLong())),
                result(answer, 1)
                        .map(pair -> Long.parseLong(new String(value(pair), UTF_8)))
                        .orElse(0L),
                result(answer, 2).map(EtcdLog::value));
    }

    @Override
    public Optional<Leader> lead(String member, Duration time) throws IOException {
        String granted = gateway.post("lease/grant", Map.of("TTL", Math.ceilDiv(time.toMillis(), 1000)))
                .path("ID")
                .asText();
        JsonNode answer = gateway.post(
                "kv/txn",
                Map.of(
                        "compare",
                        List.of(isAbsent(key("leader"))),
                        "success",
                        List.of(Map.of(
                                "request_put",
                                Map.of("key", key("leader"), "value", text(member), "lease", granted)))));
        if (!answer.path("succeeded").asBoolean()) {
            return Optional.empty();
        }
        lease = granted;
        return Optional.of(
                new Leader(member, answer.path("header").path("revision").asLong()));
    }

    /// It also reads the key, because a lease outlives a key that was deleted.
    @Override
    public boolean renew(Leader leader, Duration time) throws IOException {
        return gateway.post("lease/keepalive", Map.of("ID", lease))
                                .path("result")
                                .path("TTL")
                                .asLong()
                        > 0
                && asLeader(leader, List.of(), List.of());
    }

    @Override
    public void resign(Leader leader) throws IOException {
        var _ = asLeader(leader, List.of(), List.of(Map.of("request_delete_range", Map.of("key", key("leader")))));
    }

    @Override
    public boolean append(Leader leader, long index, byte[] entry) throws IOException {
        return asLeader(
                leader,
                List.of(index == 1 ? isAbsent(key("last")) : has(key("last"), text(index - 1))),
                List.of(put(entryKey(index), entry), put(key("last"), text(index))));
    }

    @Override
    public List<byte[]> read(long index) throws IOException {
        List<byte[]> entries = new ArrayList<>();
        for (JsonNode pair : gateway.post(
                        "kv/range", Map.of("key", entryKey(index), "range_end", entryKey(index + ENTRIES_PER_READ)))
                .path("kvs")) {
            if (!Arrays.equals(pair.path("key").binaryValue(), entryKey(index + entries.size()))) {
                break;
            }
            entries.add(value(pair));
        }
        return entries;
    }

    @Override
    public boolean putPart(Leader leader, String snapshot, int part, byte[] content) throws IOException {
        return asLeader(leader, List.of(), List.of(put(key("part/" + snapshot + "/" + part), content)));
    }

    @Override
    public Optional<byte[]> part(String snapshot, int part) throws IOException {
        return Optional.ofNullable(gateway.post("kv/range", Map.of("key", key("part/" + snapshot + "/" + part)))
                        .path("kvs")
                        .get(0))
                .map(EtcdLog::value);
    }

    @Override
    public boolean commitSnapshot(Leader leader, String snapshot, byte[] manifest, long firstKept) throws IOException {
        // '0' is the character after '/'.
        return asLeader(
                leader,
                List.of(),
                List.of(
                        put(key("manifest"), manifest),
                        delete(key("log/"), entryKey(firstKept)),
                        delete(key("part/"), key("part/" + snapshot + "/")),
                        delete(key("part/" + snapshot + "0"), key("part0"))));
    }
}
