package dev.hypha.bench.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.ledger.Founding;
import dev.hypha.ledger.Ledger;
import dev.hypha.ledger.Motion;
import dev.hypha.ledger.Roster;
import dev.hypha.ledger.SpaceRules;
import dev.hypha.ledger.host.MemberFolder;
import dev.hypha.ledger.host.MemberProcess;
import dev.hypha.spi.internal.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// `./hypha bench ledger`: four members of a ledger and four of bare Hiero, one system after the other, on loopback.
public final class LedgerSpeed {
    private static final int FIRST_PORT = 27_300;
    private static final Duration IDLE = Duration.ofSeconds(15);

    /// With four JVMs on few cores, the second compiler would still be at work when the measurement ends.
    private static final List<String> JAVA_OPTIONS =
            List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xms512m", "-Xmx1g");

    private LedgerSpeed() {}

    /// @param idleCores of one member
    /// @param microsPerWrite the processor time of all four
    private record Figures(double writeMillis, double writesPerSecond, double microsPerWrite, double idleCores) {}

    /// Prints the figures.
    ///
    /// @param arguments none
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path root = Files.createTempDirectory("hypha-ledger-speed-");
        try {
            Figures bare = measure(BareMember.class, root.resolve("bare"));
            Figures ours = measure(HyphaMember.class, root.resolve("hypha"));
            System.out.printf("%-44s %8s %8s %6s%n", "", "Hiero", "Hypha", "ratio");
            print("a signed write, median ms", bare.writeMillis, ours.writeMillis);
            print("4,000 open writes, a second", bare.writesPerSecond, ours.writesPerSecond);
            print("  processor time of all for each, us", bare.microsPerWrite, ours.microsPerWrite);
            print("an idle member, % of a core", 100 * bare.idleCores, 100 * ours.idleCores);
            System.out.printf(
                    "a change of the roster pauses writes for %.1f s%n",
                    pause(root.resolve("roster")).toMillis() / 1e3);
        } finally {
            NodeFolder.deleteTree(root);
        }
    }

    private static void print(String what, double bare, double ours) {
        System.out.printf("%-44s %8.1f %8.1f %6.2f%n", what, bare, ours, ours / bare);
    }

    private static Figures measure(Class<?> main, Path folder) throws IOException, InterruptedException {
        System.err.println("measuring " + main.getSimpleName() + ", for about two minutes");
        List<Process> members = new ArrayList<>();
        try {
            for (int i = 0; i < 4; i++) {
                List<String> command = new ArrayList<>(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow"));
                command.addAll(JAVA_OPTIONS);
                command.addAll(List.of(
                        "-cp",
                        System.getProperty("java.class.path"),
                        main.getName(),
                        folder.resolve("" + i).toString(),
                        "" + i,
                        "" + FIRST_PORT));
                members.add(new ProcessBuilder(command)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start());
            }
            for (Process each : members) {
                ask(each, "latency 2");
            }
            Process first = members.getFirst();
            ask(first, "load 4000 20"); // warms up
            double millis = ask(first, "latency 31");
            double beforeIdle = processorSeconds(members);
            Thread.sleep(IDLE);
            double idle = (processorSeconds(members) - beforeIdle) / IDLE.toSeconds() / members.size();
            double beforeLoad = processorSeconds(members);
            long begun = System.nanoTime();
            double rate = ask(first, "load 4000 15");
            double writes = rate * (System.nanoTime() - begun) / 1e9;
            return new Figures(millis, rate, 1e6 * (processorSeconds(members) - beforeLoad) / writes, idle);
        } finally {
            members.forEach(each -> each.destroyForcibly().onExit().join());
        }
    }

    private static double processorSeconds(List<Process> members) {
        return members.stream()
                        .mapToLong(each ->
                                each.info().totalCpuDuration().orElseThrow().toMillis())
                        .sum()
                / 1e3;
    }

    private static double ask(Process member, String order) throws IOException {
        member.outputWriter(UTF_8).append(order).append('\n').flush();
        return Double.parseDouble(member.inputReader(UTF_8)
                .lines()
                .filter(line -> line.startsWith("= "))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("a member has ended"))
                .substring(2));
    }

    /// The longest time between two writes while supervised members change their weights.
    private static Duration pause(Path root) throws InterruptedException {
        List<MemberFolder> folders = IntStream.range(0, 4)
                .mapToObj(i -> MemberFolder.create(root.resolve("" + i), "m" + i, "127.0.0.1:" + (FIRST_PORT + i), 1))
                .toList();
        Founding founding = Founding.of(
                "speed", folders.stream().map(MemberFolder::member).toList(), List.of(SpaceRules.open("load")));
        List<Runnable> closers = new ArrayList<>();
        List<Ledger> ledgers = new ArrayList<>();
        try {
            for (MemberFolder each : folders) {
                each.join(founding, Optional.empty());
                String endpoint = "tcp://127.0.0.1:" + (each.member().port() + folders.size());
                MemberProcess member = MemberProcess.start(
                        each, root.toString(), JAVA_OPTIONS, List.of("--listen", endpoint), _ -> {});
                ClusterRuntime client = ClusterRuntime.builder()
                        .client()
                        .peers(endpoint)
                        .connectInBackground()
                        .start();
                closers.addAll(List.of(client::close, member::close));
                ledgers.add(Ledger.of(client, "speed").within(Duration.ofMinutes(5)));
            }
            Ledger first = ledgers.getFirst();
            long id = first.propose(new Motion.ChangeRoster(
                            new Roster(
                                    1,
                                    founding.members().stream()
                                            .map(each -> each.withWeight(2))
                                            .toList()),
                            false))
                    .id();
            ledgers.get(1).approve(id);
            ledgers.get(2).approve(id);
            long longest = 0;
            do {
                long begun = System.nanoTime();
                first.registers("load", Long.class).put("k", begun);
                boolean changed = first.status().roster().number() > 0;
                if (changed) { // the last write may have been acknowledged just before the restart
                    first.registers("load", Long.class).put("k", begun);
                }
                longest = Math.max(longest, System.nanoTime() - begun);
                if (changed) {
                    return Duration.ofNanos(longest);
                }
            } while (true);
        } finally {
            closers.forEach(Runnable::run);
        }
    }
}
