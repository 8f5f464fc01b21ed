package dev.hypha.coordination.etcd;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hypha.coordination.spi.StoreAccess;
import dev.hypha.testkit.FreePorts;
import dev.hypha.testkit.internal.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The members of a real etcd, as processes on loopback.
final class EtcdServers implements AutoCloseable {
    static final Path ETCD = Path.of("/usr/bin/etcd");

    private final Path folder;
    private final List<String> options;
    private final String scheme;
    private final List<Integer> clientPorts;
    private final List<Integer> peerPorts;
    private final Map<Integer, ChildJvm> running = new HashMap<>();

    EtcdServers(Path folder, int members, String... options) throws Exception {
        assumeTrue(Files.isExecutable(ETCD), "needs etcd");
        this.folder = folder;
        this.options = List.of(options);
        this.scheme = this.options.toString().contains("--cert-file") ? "https" : "http";
        this.clientPorts = Stream.generate(FreePorts::next).limit(members).toList();
        this.peerPorts = Stream.generate(FreePorts::next).limit(members).toList();
        start(IntStream.range(0, members).toArray());
    }

    String endpoint(int member) {
        return scheme + "://127.0.0.1:" + clientPorts.get(member);
    }

    String endpoints() {
        return IntStream.range(0, clientPorts.size()).mapToObj(this::endpoint).collect(Collectors.joining(","));
    }

    Path folderOf(int member) {
        return folder.resolve("etcd-" + member);
    }

    private String peer(int member) {
        return "http://127.0.0.1:" + peerPorts.get(member);
    }

    /// Starts members, and waits until they serve, for which they need a majority.
    void start(int... members) throws IOException {
        for (int member : members) {
            List<String> command = new ArrayList<>(List.of(
                    ETCD.toString(),
                    "--name=m" + member,
                    "--data-dir=" + folderOf(member),
                    "--listen-client-urls=" + endpoint(member),
                    "--advertise-client-urls=" + endpoint(member),
                    "--listen-peer-urls=" + peer(member),
                    "--initial-advertise-peer-urls=" + peer(member),
                    "--initial-cluster="
                            + IntStream.range(0, peerPorts.size())
                                    .mapToObj(each -> "m" + each + "=" + peer(each))
                                    .collect(Collectors.joining(","))));
            command.addAll(options);
            running.put(member, ChildJvm.start(new ProcessBuilder(command).redirectErrorStream(true)));
        }
        IntStream.of(members)
                .forEach(member -> running.get(member).awaitGroup("(serving .*client (requests|traffic))"));
    }

    void kill(int... members) {
        IntStream.of(members).forEach(member -> running.remove(member).close());
    }

    void signal(int member, String name) throws Exception {
        running.get(member).signal(name);
    }

    StoreAccess access(String... more) {
        Map<String, String> settings = new HashMap<>(Map.of("endpoints", endpoints(), "timeout", "PT60S"));
        for (int each = 0; each < more.length; each += 2) {
            settings.put(more[each], more[each + 1]);
        }
        return new StoreAccess("etcd", settings);
    }

    @Override
    public void close() {
        running.values().forEach(ChildJvm::close);
    }
}
