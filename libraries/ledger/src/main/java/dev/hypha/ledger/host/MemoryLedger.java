package dev.hypha.ledger.host;

import dev.hypha.DistributedRuntime;
import dev.hypha.NodeId;
import dev.hypha.ledger.Founding;
import dev.hypha.ledger.Ledger;
import dev.hypha.ledger.Member;
import dev.hypha.ledger.RosterChain;
import dev.hypha.ledger.SpaceRules;
import dev.hypha.ledger.internal.member.LedgerConnection;
import dev.hypha.ledger.internal.member.LedgerService;
import dev.hypha.ledger.internal.member.MemberLink;
import dev.hypha.ledger.internal.member.RunningMember;
import dev.hypha.ledger.spi.LedgerEngine;
import dev.hypha.security.internal.Ed25519;
import dev.hypha.spi.internal.NodeLog;
import java.security.KeyPair;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/// A ledger whose members all run in this JVM, for tests. It has the real state machine, keys and receipts, but no
/// consensus protocol, no files and no sockets. Thread safe.
///
/// ```java
/// try (MemoryLedger all = MemoryLedger.found("partners", List.of("a", "b", "c", "d"), List.of(SpaceRules.open("*"))))
///     { all.member("a").registers("prices", Long.class).put("tea", 3L);
///     all.member("b").receipt("prices", "tea").verify(all.founding());
/// }
/// ```
public final class MemoryLedger implements AutoCloseable {
    private static final Logger LOG = NodeLog.of(Ledger.class);

    private final Map<String, KeyPair> keys = new ConcurrentHashMap<>();
    private final Map<String, RunningMember> running = new ConcurrentHashMap<>();
    private final Map<String, LedgerConnection> connections = new ConcurrentHashMap<>();
    private final Founding founding;
    private final MemoryNetwork network;

    private MemoryLedger(String name, List<String> members, List<SpaceRules> spaces) {
        founding = Founding.of(name, members.stream().map(this::introduce).toList(), spaces);
        network = new MemoryNetwork(founding.roster());
        members.forEach(this::start);
    }

    /// Founds a ledger, and starts its members.
    ///
    /// @param name its name
    /// @param members at least four names; all have the weight 1
    /// @param spaces its first spaces
    /// @return the ledger, which the caller must close
    public static MemoryLedger found(String name, List<String> members, List<SpaceRules> spaces) {
        return new MemoryLedger(name, members, spaces);
    }

    /// What verifies its receipts.
    ///
    /// @return the founding
    public Founding founding() {
        return founding;
    }

    /// Makes the key of a newcomer, which can [#start] once a roster has it.
    ///
    /// @param member its name
    /// @return the same for the same name
    public Member introduce(String member) {
        KeyPair pair = keys.computeIfAbsent(member, _ -> Ed25519.generate());
        return new Member(member, member + ".invalid:1", Ed25519.text(pair.getPublic()), 1);
    }

    /// The ledger as one organisation sees it.
    ///
    /// @param member its name
    /// @return an object that also outlives stops of the member
    public Ledger member(String member) {
        MemberLink link = MemberLink.to(() -> Optional.ofNullable(running.get(member)));
        return connections
                .computeIfAbsent(member, _ -> new LedgerConnection(founding.name(), new NodeId(member), link))
                .ledger();
    }

    /// Lets a node answer for a running member, so that [Ledger#of] finds it. For other nodes to find it too, give the
    /// node the label `ledger` with the ledger's name.
    ///
    /// @param member its name
    /// @param node a local runtime, or a worker
    public void serve(String member, DistributedRuntime node) {
        LedgerService.of(node).host(Objects.requireNonNull(running.get(member), () -> member + " does not run"));
    }

    /// Starts a member with the state of the others.
    ///
    /// @param member one of the current roster
    public void start(String member) {
        if (network.roster().member(member).isEmpty()) {
            throw new IllegalArgumentException(
                    member + " is not among the members " + network.roster().names());
        }
        stop(member);
        RunningMember started =
                new RunningMember(founding, founding.roster(), member, engine(member), new RunningMember.Host() {
                    @Override
                    public void remember(RosterChain chain) {}

                    @Override
                    public void ended(LedgerEngine.End end, String why) {
                        LOG.warn("the member {} of {} has stopped {}: {}", member, founding.name(), why, end);
                        stop(member);
                    }
                });
        started.start();
        running.put(member, started);
    }

    /// An engine that sends in the name of a member.
    LedgerEngine engine(String member) {
        return network.engine(member, Objects.requireNonNull(keys.get(member)).getPrivate());
    }

    /// Stops a member. Nothing commits while a third of the weight is stopped.
    ///
    /// @param member its name
    public void stop(String member) {
        Optional.ofNullable(running.remove(member)).ifPresent(RunningMember::close);
    }

    @Override
    public void close() {
        connections.values().forEach(LedgerConnection::close);
        List.copyOf(running.keySet()).forEach(this::stop);
        network.close();
    }
}
