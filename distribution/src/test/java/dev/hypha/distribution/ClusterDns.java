package dev.hypha.distribution;

import static dev.hypha.testkit.coordination.Eventually.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/// dnsmasq on loopback, with the records of one headless service.
final class ClusterDns implements AutoCloseable {
    static final Path PROGRAM = Path.of("/usr/sbin/dnsmasq");
    private static final int PORT = 15353;

    private final String address;
    private final String name;
    private final Path hosts;
    private final Process server;

    ClusterDns(Path folder, String address, String name) throws Exception {
        this.address = address;
        this.name = name;
        hosts = Files.createFile(folder.resolve("hosts"));
        Path log = folder.resolve("dnsmasq.log");
        server = Programs.builder(List.of(
                        PROGRAM,
                        "--no-daemon",
                        "--conf-file=/dev/null",
                        "--no-resolv",
                        "--no-hosts",
                        "--bind-interfaces",
                        "--listen-address=" + address,
                        "--port=" + PORT,
                        "--local=/cluster.local/",
                        "--local-ttl=30",
                        "--log-facility=-",
                        "--addn-hosts=" + hosts))
                .redirectOutput(log.toFile())
                .start();
        await(() -> Files.readString(log), text -> text.contains("read " + hosts));
    }

    /// The option that makes discovery ask this server.
    String option() {
        return "resolver=" + address + ":" + PORT;
    }

    void publish(Collection<String> addresses) throws Exception {
        Files.write(hosts, addresses.stream().map(each -> each + " " + name).toList());
        Programs.run("sh", "-c", "kill -HUP " + server.pid());
    }

    @Override
    public void close() {
        server.destroyForcibly().onExit().join();
    }
}
