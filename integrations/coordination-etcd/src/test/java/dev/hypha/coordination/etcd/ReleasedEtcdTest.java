package dev.hypha.coordination.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.testkit.coordination.StoredLog;
import dev.hypha.testkit.internal.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A node continues with the keys that a release has left in etcd. A line of the fixture has a key, and its value in
/// Base64.
@Timeout(180)
@Tag("process")
class ReleasedEtcdTest {
    private static final String KEYS = "keys.tsv";

    /// Writes the fixture into a folder.
    public static void main(String[] arguments) throws Exception {
        try (EtcdServers etcd = new EtcdServers(Fixtures.scratch(), 1);
                Gateway gateway = new Gateway(etcd.access())) {
            StoredLog.write(settings(etcd), () -> dump(gateway).toString().contains("manifest"));
            Files.write(Path.of(arguments[0], KEYS), dump(gateway));
        }
        System.exit(0);
    }

    private static Map<String, String> settings(EtcdServers etcd) {
        return Map.of("algorithm", "etcd", "etcd.endpoints", etcd.endpoints());
    }

    /// Leaves out the keys that expire.
    private static List<String> dump(Gateway gateway) throws Exception {
        return gateway.post("kv/range", Map.of("key", "AA==", "range_end", "AA=="))
                .path("kvs")
                .valueStream()
                .filter(each -> !each.has("lease"))
                .map(each ->
                        new String(Base64.getDecoder().decode(each.path("key").asText()), UTF_8) + "\t"
                                + each.path("value").asText())
                .toList();
    }

    static List<Path> fixtures() throws IOException {
        return Fixtures.named("etcd.zip");
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void registersAndLocksAreThere(Path fixture, @TempDir Path folder) throws Exception {
        Fixtures.unpack(fixture, folder);
        try (EtcdServers etcd = new EtcdServers(folder, 1);
                Gateway gateway = new Gateway(etcd.access())) {
            for (String line : Files.readAllLines(folder.resolve(KEYS))) {
                String[] cells = line.split("\t", 2);
                gateway.post(
                        "kv/put",
                        Map.of("key", Base64.getEncoder().encodeToString(cells[0].getBytes(UTF_8)), "value", cells[1]));
            }

            StoredLog.assertWhole(settings(etcd));
        }
    }
}
