package dev.hypha.bench.network;

import dev.hypha.bench.support.BenchJvm;
import dev.hypha.bench.support.DelayLine;
import dev.hypha.bench.support.Figures;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A process that makes a network namespace for each machine, and carries the IP packets between them. It delays those
/// from and to the caller, as `netem` would, which many kernels of virtual machines lack. Unlike with a relay, TCP
/// itself sees the round trip.
final class Router {
    static final int CALLER = 0;

    /// In the header of IPv4, the last byte of the destination.
    private static final int DESTINATION_OFFSET = 19;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Packet(byte[] bytes, TunDevice to) {}

    private final List<TunDevice> devices = new ArrayList<>();
    private final List<Process> holders = new ArrayList<>();
    private final DelayLine<Packet> delayed;

    private Router(Duration roundTrip) {
        this.delayed = new DelayLine<>(roundTrip.dividedBy(2));
    }

    static String address(int machine) {
        return "10.98.0." + (machine + 1);
    }

    /// Takes the number of machines and the round trip. Answers with the id of a process on each machine.
    static void main(String[] arguments) {
        BenchJvm.runAndEnd(() -> {
            Router router = new Router(Duration.parse(arguments[1]));
            for (int machine = 0; machine < Integer.parseInt(arguments[0]); machine++) {
                router.add(machine);
            }
            router.start();
            BenchJvm.answer(router.holders.stream().map(Process::pid).toArray());
            BenchJvm.awaitEnd();
        });
    }

    private void add(int machine) throws IOException, InterruptedException {
        // Its input ends however this process ends.
        Process holder = new ProcessBuilder("unshare", "--net", "sh", "-c", "echo ready; exec cat")
                .redirectErrorStream(true)
                .start();
        Figures.check(
                "the answer of unshare",
                "ready",
                String.valueOf(holder.inputReader().readLine()));
        holders.add(holder);
        String device = "tun" + machine;
        devices.add(TunDevice.create(device));
        List<String> inside = Namespaces.beside(Long.toString(holder.pid()));
        ip(List.of(), "link set " + device + " netns " + holder.pid());
        ip(inside, "link set lo up");
        ip(inside, "address add " + address(machine) + "/24 dev " + device);
        // The default queue would drop packets of a burst while this process waits for a processor.
        ip(inside, "link set " + device + " txqueuelen 10000 up");
    }

    private static void ip(List<String> launcher, String arguments) throws IOException, InterruptedException {
        List<String> command = Stream.concat(launcher.stream(), Stream.of(("ip " + arguments).split(" ", -1)))
                .toList();
        Figures.check(
                "the status of " + command,
                0,
                new ProcessBuilder(command).inheritIO().start().waitFor());
    }

    private void start() {
        for (int machine = 0; machine < devices.size(); machine++) {
            int from = machine;
            repeat(() -> route(from, devices.get(from).read()));
        }
        repeat(() -> {
            Packet next = delayed.take();
            next.to.write(next.bytes);
        });
    }

    private static void repeat(Figures.Work step) {
        Thread.ofPlatform()
                .start(() -> BenchJvm.runAndEnd(() -> {
                    while (true) {
                        step.run();
                    }
                }));
    }

    private void route(int from, byte[] packet) throws IOException {
        boolean isVersion4 = packet[0] >> 4 == 4;
        int to = Byte.toUnsignedInt(packet[DESTINATION_OFFSET]) - 1;
        if (!isVersion4 || to < 0 || to >= devices.size()) {
            return;
        }
        if (from == CALLER || to == CALLER) {
            delayed.add(new Packet(packet, devices.get(to)), System.nanoTime());
        } else {
            devices.get(to).write(packet);
        }
    }
}
