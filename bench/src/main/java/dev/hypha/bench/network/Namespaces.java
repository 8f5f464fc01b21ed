package dev.hypha.bench.network;

import dev.hypha.bench.support.BenchJvm;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/// Machines that are network namespaces around a [Router]. They have no way out and no names, and end with their
/// processes.
///
/// @param holders for each machine, the id of a process in its namespace; the caller's is first
record Namespaces(BenchJvm router, List<String> holders) implements Network {
    private static final int PORT = 7100;
    private static final List<String> PROBE =
            List.of("unshare", "--net", "nsenter", "--net=/proc/self/ns/net", "ip", "tuntap", "add", "mode", "tun");

    /// Whether this process may make namespaces and devices, and has the programs for it.
    static boolean arePossible() throws InterruptedException {
        try {
            return new ProcessBuilder(PROBE)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException _) {
            return false;
        }
    }

    static Namespaces start(int hosts, Duration roundTrip) throws IOException, InterruptedException {
        BenchJvm router = BenchJvm.launch(
                List.of("unshare", "--net"),
                List.of("--enable-native-access=ALL-UNNAMED"),
                Router.class,
                hosts + 1,
                roundTrip);
        return new Namespaces(router, router.read());
    }

    /// The words before a command that runs in the namespace of a process.
    static List<String> beside(String process) {
        return List.of("nsenter", "--net=/proc/" + process + "/ns/net");
    }

    @Override
    public List<Host> hosts() {
        return IntStream.range(1, holders.size())
                .mapToObj(machine -> new Host(Router.address(machine), PORT, PORT))
                .toList();
    }

    @Override
    public List<String> onHost(int host) {
        return beside(holders.get(host + 1));
    }

    @Override
    public List<String> atCaller() {
        return beside(holders.get(Router.CALLER));
    }

    @Override
    public void close() {
        router.close();
    }
}
