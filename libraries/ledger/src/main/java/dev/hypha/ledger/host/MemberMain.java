package dev.hypha.ledger.host;

import dev.hypha.cluster.ClusterConfig;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.cluster.ClusterRuntimeBuilder;
import dev.hypha.ledger.Founding;
import dev.hypha.ledger.LedgerException;
import dev.hypha.ledger.Member;
import dev.hypha.ledger.Roster;
import dev.hypha.ledger.RosterChain;
import dev.hypha.ledger.internal.member.LedgerService;
import dev.hypha.ledger.internal.member.RunningMember;
import dev.hypha.ledger.spi.LedgerEngine;
import dev.hypha.spi.internal.Services;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The process of a member: a node that offers nothing but the ledger, and an engine. [MemberProcess] starts it with
/// the folder, and then pairs of an option and its value.
final class MemberMain implements RunningMember.Host {
    /// The exit code if a restart would not help.
    static final int CANNOT_RUN = 70;

    /// The exit code of the first of the [LedgerEngine.End]s, which the others follow.
    static final List<LedgerEngine.End> ENDS = List.of(LedgerEngine.End.values());

    static final int FIRST_END = 71;

    private final MemberFolder folder;
    private final Map<String, List<String>> options = new HashMap<>();

    /// Kept, because the lock ends with its channel.
    private @Nullable FileChannel lock;

    private MemberMain(String[] arguments) {
        folder = MemberFolder.open(Path.of(arguments[0]).toAbsolutePath());
        for (int i = 1; i + 1 < arguments.length; i += 2) {
            options.computeIfAbsent(arguments[i], _ -> new ArrayList<>()).add(arguments[i + 1]);
        }
    }

    static void main(String[] arguments) {
        Thread.ofPlatform().name("hypha-ledger-parent").start(MemberMain::endWithParent);
        try {
            new MemberMain(arguments).run();
        } catch (IOException | RuntimeException | LinkageError e) {
            String message = String.valueOf(e.getMessage());
            System.out.println(message.startsWith("HYP-") ? message : "HYP-LEDGER-010 the member cannot start: " + e);
            if (!message.startsWith("HYP-")) {
                e.printStackTrace(System.out);
            }
            Runtime.getRuntime().halt(CANNOT_RUN);
        }
    }

    /// A member loses nothing when it is killed, so there is no other way to stop.
    private static void endWithParent() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            // The parent is gone as well.
        }
        Runtime.getRuntime().halt(0);
    }

    private Optional<String> option(String name) {
        return options.getOrDefault(name, List.of()).stream().findFirst();
    }

    private void run() throws IOException {
        lock = FileChannel.open(folder.path().resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (lock.tryLock() == null) {
            throw new LedgerException("HYP-LEDGER-010 another process runs the member of " + folder.path()
                    + "; stop it first, because the others would take the two for a liar");
        }
        Founding founding = folder.founding();
        Roster roster = folder.roster();
        folder.checkMemberOf(roster);
        Member self = folder.member();
        LedgerEngine engine = Services.load(LedgerEngine.Provider.class).stream()
                .findFirst()
                .orElseThrow(MemberProcess::noEngine)
                .create(new LedgerEngine.Context(
                        self,
                        folder.key(),
                        folder.engine(),
                        option("--bind")
                                .map(self::withAddress)
                                .map(bound -> InetSocketAddress.createUnresolved(bound.host(), bound.port()))));
        ClusterRuntime node = node(founding.name()).start();
        RunningMember member = new RunningMember(founding, roster, self.name(), engine, this);
        member.start();
        LedgerService.of(node).host(member);
        System.out.println("member " + self.name() + " of " + founding.name() + " serves its cluster at "
                + node.endpoint().map(Object::toString).orElse("no address"));
    }

    private ClusterRuntimeBuilder node(String ledger) {
        ClusterRuntimeBuilder node = ClusterRuntime.builder();
        option("--config")
                .ifPresentOrElse(
                        file -> node.config(ClusterConfig.load(Path.of(file), System.getenv())),
                        () -> node.node("ledger-" + ledger));
        option("--listen").ifPresent(node::listen);
        @Nullable List<String> peers = options.get("--peer");
        if (peers != null) {
            node.peers(peers.toArray(String[]::new));
        }
        return node.functions(LedgerCatalogue.create())
                .label(LedgerService.LABEL, ledger)
                .connectInBackground();
    }

    @Override
    public void remember(RosterChain chain) {
        folder.remember(chain);
    }

    @Override
    public void ended(LedgerEngine.End end, String why) {
        System.out.println(why);
        Runtime.getRuntime().halt(FIRST_END + ENDS.indexOf(end));
    }
}
