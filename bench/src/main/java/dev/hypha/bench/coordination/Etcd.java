package dev.hypha.bench.coordination;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hypha.bench.support.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Three etcd processes, and the locks and transactions of their leader through its JSON gateway.
final class Etcd implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<Process> processes = new ArrayList<>();
    private String leader = "";
    private String lease = "";

    /// Returns false if there is no `etcd` on the path.
    boolean start(Path folder) throws IOException, InterruptedException {
        List<String> urls =
                Ports.free(6).stream().map(port -> "http://127.0.0.1:" + port).toList();
        String cluster = IntStream.range(0, 3)
                .mapToObj(i -> "e" + i + "=" + urls.get(3 + i))
                .collect(Collectors.joining(","));
        try {
            for (int i = 0; i < 3; i++) {
                processes.add(new ProcessBuilder(
                                "etcd",
                                "--name=e" + i,
                                "--data-dir=" + folder.resolve("etcd-" + i),
                                "--listen-client-urls=" + urls.get(i),
                                "--advertise-client-urls=" + urls.get(i),
                                "--listen-peer-urls=" + urls.get(3 + i),
                                "--initial-advertise-peer-urls=" + urls.get(3 + i),
                                "--initial-cluster=" + cluster)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start());
            }
        } catch (IOException notInstalled) {
            return false;
        }
        Thread.sleep(Duration.ofSeconds(4));
        for (String url : urls.subList(0, 3)) {
            JsonNode status = post(url + "/v3/maintenance/status", Map.of());
            leader = status.path("leader").equals(status.at("/header/member_id")) ? url : leader;
        }
        lease = post(leader + "/v3/lease/grant", Map.of("TTL", "3600"))
                .path("ID")
                .asText();
        return true;
    }

    String leader() {
        return leader;
    }

    /// The least that a fenced write needs: one comparison and one put.
    void transact(String value) throws IOException {
        JsonNode unusedAnswer = post(
                leader + "/v3/kv/txn",
                Map.of(
                        "compare", List.of(Map.of("key", "ZmVuY2U=", "target", "CREATE", "create_revision", 0)),
                        "success",
                                List.of(Map.of(
                                        "request_put",
                                        Map.of("key", "a2V5", "value", value.getBytes(StandardCharsets.UTF_8))))));
    }

    void lockAndUnlock() throws IOException {
        String key = post(leader + "/v3/lock/lock", Map.of("name", "bG9jaw==", "lease", lease))
                .path("key")
                .asText();
        JsonNode unusedAnswer = post(leader + "/v3/lock/unlock", Map.of("key", key));
    }

    private static JsonNode post(String url, Map<String, ?> body) throws IOException {
        URLConnection connection = URI.create(url).toURL().openConnection();
        connection.setDoOutput(true);
        connection.getOutputStream().write(JSON.writeValueAsBytes(body));
        try (InputStream answer = connection.getInputStream()) {
            return JSON.readTree(answer.readAllBytes());
        }
    }

    @Override
    public void close() {
        processes.forEach(each -> each.destroyForcibly().onExit().join());
    }
}
