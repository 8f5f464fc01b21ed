package dev.hypha.bench.network;

import dev.hypha.bench.support.Ports;
import dev.hypha.bench.support.SlowLink;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Hosts that are ports of loopback.
record Loopback(List<Host> hosts, List<SlowLink> relays) implements Network {
    private static final long BYTES_PER_SECOND = 1_000_000_000 / 8;

    static Loopback direct(int hosts) throws IOException {
        return new Loopback(
                Ports.free(hosts).stream()
                        .map(port -> new Host(Host.LOOPBACK, port, port))
                        .toList(),
                List.of());
    }

    /// A worker has one public port, so its relay delays the other workers too.
    static Loopback behindRelays(int count, Duration roundTrip) throws IOException {
        List<Integer> ports = Ports.free(2 * count);
        List<Host> hosts = new ArrayList<>();
        List<SlowLink> relays = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Host host = new Host(Host.LOOPBACK, ports.get(i), ports.get(count + i));
            SlowLink relay = new SlowLink(host.publicPort(), roundTrip, BYTES_PER_SECOND);
            relay.leadTo(host.address(), host.port());
            hosts.add(host);
            relays.add(relay);
        }
        return new Loopback(hosts, relays);
    }

    @Override
    public List<String> onHost(int host) {
        return List.of();
    }

    @Override
    public List<String> atCaller() {
        return List.of();
    }

    @Override
    public void close() throws IOException {
        for (SlowLink each : relays) {
            each.close();
        }
    }
}
