package dev.hypha.ledger.hiero;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.ledger.Founding;
import dev.hypha.ledger.Ledger;
import dev.hypha.ledger.Member;
import dev.hypha.ledger.Members;
import dev.hypha.ledger.Receipt;
import dev.hypha.ledger.Steps;
import dev.hypha.ledger.host.MemberFolder;
import dev.hypha.ledger.host.MemberProcess;
import dev.hypha.testkit.internal.JvmCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Members in processes on loopback, each the only node of a cluster with its own authority, and with a client in
/// this JVM.
final class HieroMembers implements Members {
    /// Below the ports that the system gives to connections, so that they stay free while a member restarts.
    private static final AtomicInteger NEXT_PORT = new AtomicInteger(20_000 + 100 * new Random().nextInt(100));

    private final Path root;
    private final Founding founding;
    private final Map<String, Site> sites = new ConcurrentHashMap<>();
    private final List<String> log = new CopyOnWriteArrayList<>();

    private static final class Site {
        MemberFolder folder;
        final int port = freePort();
        final List<String> options = new ArrayList<>();
        final Organisation organisation;
        MemberProcess process;
        ClusterRuntime client;

        Site(Path home, String name) {
            organisation = new Organisation(home.resolve("cluster-" + name), name, port);
            options.addAll(List.of("--config", organisation.nodeConfiguration().toString()));
        }
    }

    /// Founds a ledger whose members do not run yet.
    HieroMembers(Path root, String name, long... weights) {
        this.root = root;
        founding = Founding.of(
                name,
                IntStream.range(0, Math.max(4, weights.length))
                        .mapToObj(i -> create(Character.toString('a' + i), weights.length > 0 ? weights[i] : 1))
                        .toList(),
                SPACES);
        sites.values().forEach(each -> each.folder.join(founding, Optional.empty()));
    }

    /// Opens the folders of some members, which do not run yet. They get free ports in place of those of the founding.
    HieroMembers(Path root, List<String> names) {
        this.root = root;
        founding = Founding.read(folder(names.getFirst()).resolve("founding.json"));
        Map<String, Integer> ports =
                founding.roster().names().stream().collect(Collectors.toMap(name -> name, _ -> freePort()));
        names.forEach(name -> open(name, ports.get(name)));
        names.forEach(name -> redirect(name, ports));
    }

    HieroMembers started() {
        founding.roster().names().forEach(this::start);
        return this;
    }

    static int freePort() {
        while (true) {
            try (ServerSocket socket =
                    new ServerSocket(NEXT_PORT.incrementAndGet(), 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (IOException e) {
                // The next one may be free.
            }
        }
    }

    private Member create(String name, long weight) {
        Site site = new Site(root, name);
        site.folder = MemberFolder.create(root.resolve(name), name, "127.0.0.1:" + freePort(), weight);
        sites.put(name, site);
        return site.folder.member();
    }

    /// Prepares a second process with the key of a member, and returns its port for other members.
    int twin(String of, String name) throws IOException {
        Files.createDirectories(folder(name));
        for (String file : List.of("key.pem", "member.json", "founding.json")) {
            Files.copy(folder(of).resolve(file), folder(name).resolve(file));
        }
        int port = freePort();
        open(name, port);
        return port;
    }

    private void open(String name, int port) {
        Site site = new Site(root, name);
        site.folder = MemberFolder.open(folder(name));
        site.options.addAll(List.of("--bind", "127.0.0.1:" + port));
        sites.put(name, site);
    }

    Path folder(String member) {
        return root.resolve(member);
    }

    Member member(String name) {
        return founding.roster()
                .member(name)
                .orElseGet(() -> sites.get(name).folder.member());
    }

    Organisation organisation(String member) {
        return sites.get(member).organisation;
    }

    int clusterPort(String member) {
        return sites.get(member).port;
    }

    /// Lets a member look for peers at other ports from its next start on.
    void redirect(String member, Map<String, Integer> ports) {
        order(
                member,
                "overrides",
                ports.entrySet().stream()
                        .map(each -> "{nodeId: " + member(each.getKey()).number() + ", hostname: 127.0.0.1, port: "
                                + each.getValue() + "}")
                        .collect(Collectors.joining(";")));
    }

    /// Writes a file for [ScriptedProvider].
    void order(String member, String file, String text) {
        try {
            Files.move(
                    Files.writeString(folder(member).resolve("order.new"), text),
                    folder(member).resolve(file),
                    StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    long pid(String member) {
        return sites.get(member).process.process().orElseThrow().pid();
    }

    /// Hiero's reports that a member has created two events on one parent.
    List<String> contradictions() throws IOException {
        List<String> lines = new ArrayList<>();
        for (String each : sites.keySet()) {
            Path file = folder(each).resolve("engine/hiero.log");
            lines.addAll(Files.exists(file) ? Files.readAllLines(file) : List.of());
        }
        return lines.stream().filter(line -> line.contains("branching")).toList();
    }

    boolean hasLogged(String member, String text) {
        return log.stream().anyMatch(line -> line.startsWith(member + ": ") && line.contains(text));
    }

    @Override
    public Founding founding() {
        return founding;
    }

    @Override
    public synchronized Ledger of(String member) {
        Site site = sites.get(member);
        if (site.client == null) {
            site.client = site.organisation.connect("program");
        }
        return Ledger.of(site.client, founding.name()).within(Steps.LONG);
    }

    @Override
    public Member introduce(String member) {
        return create(member, 1);
    }

    @Override
    public void join(String member, Receipt latest) {
        sites.get(member).folder.join(founding, Optional.of(latest));
        start(member);
    }

    @Override
    public void kill(String member) {
        Optional.ofNullable(sites.get(member).process).ifPresent(MemberProcess::close);
    }

    @Override
    public void start(String member) {
        Site site = sites.get(member);
        List<String> options = javaOptions();
        site.process = MemberProcess.start(site.folder, root.toString(), options, site.options, line -> {
            log.add(member + ": " + line);
            System.out.println(
                    LocalTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.SECONDS) + " " + member + ": " + line);
        });
    }

    /// With the class path of the tests, and their archive of loaded classes.
    private static List<String> javaOptions() {
        try {
            List<String> command = JvmCommand.of("main", List.of())
                    .options("-Xmx768m")
                    .builder()
                    .command();
            return command.subList(command.indexOf(JvmCommand.java()) + 1, command.size() - 1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void wipe(String member) throws IOException {
        Files.move(folder(member).resolve("engine"), root.resolve("wiped-" + UUID.randomUUID()));
        Files.deleteIfExists(folder(member).resolve("rosters.json"));
    }

    @Override
    public void lie(String member, List<byte[]> commands) {
        order(
                member,
                "lies",
                commands.stream().map(Base64.getEncoder()::encodeToString).collect(Collectors.joining("\n")));
    }

    @Override
    public void close() {
        sites.keySet().forEach(this::kill);
        sites.values().stream()
                .map(each -> each.client)
                .filter(Objects::nonNull)
                .forEach(ClusterRuntime::close);
    }
}
