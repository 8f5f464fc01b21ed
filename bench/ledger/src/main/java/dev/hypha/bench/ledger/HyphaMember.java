package dev.hypha.bench.ledger;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.ledger.Founding;
import dev.hypha.ledger.Ledger;
import dev.hypha.ledger.Member;
import dev.hypha.ledger.RosterChain;
import dev.hypha.ledger.SpaceRules;
import dev.hypha.ledger.hiero.HieroProvider;
import dev.hypha.ledger.host.LedgerCatalogue;
import dev.hypha.ledger.internal.member.LedgerService;
import dev.hypha.ledger.internal.member.RunningMember;
import dev.hypha.ledger.spi.LedgerEngine;
import dev.hypha.security.internal.Ed25519;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// A member with its node, whose load comes through [Ledger] in the same process, as that of [BareMember] does.
final class HyphaMember implements RunningMember.Host {
    private HyphaMember() {}

    /// @param arguments its folder, its number, and the first of the four ports
    static void main(String[] arguments) throws Exception {
        int first = Integer.parseInt(arguments[2]);
        List<KeyPair> keys = IntStream.range(0, 4).mapToObj(HyphaMember::keyOf).toList();
        Founding founding = new Founding(
                "speed",
                "",
                IntStream.range(0, 4)
                        .mapToObj(i -> new Member(
                                "m" + i,
                                "127.0.0.1:" + (first + i),
                                Ed25519.text(keys.get(i).getPublic()),
                                1))
                        .toList(),
                List.of(SpaceRules.open("load")));
        int own = Integer.parseInt(arguments[1]);
        Member self = founding.members().get(own);
        LedgerEngine engine = new HieroProvider()
                .create(new LedgerEngine.Context(
                        self, keys.get(own).getPrivate(), Path.of(arguments[0]), Optional.empty()));
        ClusterRuntime node = ClusterRuntime.builder()
                .listen("tcp://127.0.0.1:0")
                .functions(LedgerCatalogue.create())
                .start();
        RunningMember member = new RunningMember(founding, founding.roster(), self.name(), engine, new HyphaMember());
        member.start();
        LedgerService.of(node).host(member);
        Load.serve(Ledger.of(node, "speed").within(Duration.ofMinutes(5)).registers("load", String.class)::put);
    }

    /// All four processes derive the same keys.
    private static KeyPair keyOf(int member) {
        try {
            SecureRandom seeded = SecureRandom.getInstance("SHA1PRNG");
            seeded.setSeed(member + 1);
            return Ed25519.generate(seeded);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void remember(RosterChain chain) {}

    @Override
    public void ended(LedgerEngine.End end, String why) {
        System.err.println(why);
        Runtime.getRuntime().halt(1);
    }
}
