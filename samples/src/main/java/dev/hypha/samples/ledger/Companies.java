package dev.hypha.samples.ledger;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.ledger.Founding;
import dev.hypha.ledger.Ledger;
import dev.hypha.ledger.SpaceRules;
import dev.hypha.ledger.host.MemberFolder;
import dev.hypha.ledger.host.MemberProcess;
import dev.hypha.ledger.host.MemoryLedger;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The members of the sample's ledger, and a program of each company.
final class Companies implements AutoCloseable {
    static final List<String> NAMES = List.of("acme", "globex", "initech", "umbrella");
    private static final String LEDGER = "partners";
    private static final List<SpaceRules> SPACES = List.of(SpaceRules.approvedBy("releases", 3));

    /// They run for too short a time to gain from the second compiler.
    private static final List<String> LEAN = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

    private final Founding founding;
    private final Map<String, Ledger> ledgers = new HashMap<>();
    private final List<Runnable> closers = new ArrayList<>();

    private Companies(Founding founding) {
        this.founding = founding;
    }

    static Companies inMemory() {
        MemoryLedger all = MemoryLedger.found(LEDGER, NAMES, SPACES);
        Companies companies = new Companies(all.founding());
        NAMES.forEach(name -> companies.ledgers.put(name, all.member(name)));
        companies.closers.add(all::close);
        return companies;
    }

    /// Does what `hypha ledger init`, `found`, `join` and `run` do, on loopback.
    static Companies inProcesses(Path root, String engine) throws IOException {
        Iterator<String> addresses = freeAddresses(2 * NAMES.size()).iterator();
        List<MemberFolder> folders = NAMES.stream()
                .map(name -> MemberFolder.create(root.resolve(name), name, addresses.next(), 1))
                .toList();
        Companies companies = new Companies(
                Founding.of(LEDGER, folders.stream().map(MemberFolder::member).toList(), SPACES));
        for (MemberFolder folder : folders) {
            String name = folder.member().name();
            String endpoint = "tcp://" + addresses.next();
            folder.join(companies.founding, Optional.empty());
            MemberProcess member = MemberProcess.start(folder, engine, LEAN, List.of("--listen", endpoint), line -> {
                if (line.contains("HYP-LEDGER") || line.endsWith("is active")) {
                    System.out.println("  " + name + ": " + line);
                }
            });
            ClusterRuntime program = ClusterRuntime.builder()
                    .client()
                    .peers(endpoint)
                    .connectInBackground()
                    .start();
            companies.closers.addAll(List.of(program::close, member::close));
            companies.ledgers.put(name, Ledger.of(program, LEDGER).within(Duration.ofMinutes(3)));
        }
        return companies;
    }

    private static List<String> freeAddresses(int count) throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            while (sockets.size() < count) {
                sockets.add(new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1")));
            }
            return sockets.stream()
                    .map(each -> "127.0.0.1:" + each.getLocalPort())
                    .toList();
        } finally {
            for (ServerSocket each : sockets) {
                each.close();
            }
        }
    }

    Founding founding() {
        return founding;
    }

    Ledger of(String company) {
        return Objects.requireNonNull(ledgers.get(company));
    }

    @Override
    public void close() {
        closers.forEach(Runnable::run);
    }
}
