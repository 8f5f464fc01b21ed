package dev.hypha.coordination.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.NodeId;
import dev.hypha.coordination.Condition;
import dev.hypha.coordination.Reads;
import dev.hypha.coordination.Write;
import dev.hypha.coordination.internal.net.Request;
import dev.hypha.coordination.internal.state.Command;
import dev.hypha.coordination.internal.state.Entry;
import dev.hypha.coordination.internal.state.Query;
import dev.hypha.security.Access;
import dev.hypha.security.Authorizer;
import dev.hypha.security.Identity;
import dev.hypha.security.Permission;
import dev.hypha.security.internal.rights.Gate;
import dev.hypha.transport.Features;
import dev.hypha.transport.Hello;
import dev.hypha.transport.PeerInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What a client needs for the requests of format 2.
class AdmissionTest {
    private final List<String> asked = new ArrayList<>();

    /// Denies everything, and notes what was asked for.
    private final Admission admission = new Admission(new Gate(
            access -> {
                asked.add(access.permission() + " " + access.function().replace("dev.hypha.coordination.", ""));
                return Authorizer.Decision.NO_RULE;
            },
            () -> new Access.Target(new NodeId("a"), Map.of()),
            () -> Identity.LOCAL,
            (_, _) -> {}));

    private String needs(Request.Action action) {
        PeerInfo client = new PeerInfo(
                new Hello("test", new NodeId("client"), 1, 1, false, Map.of(), List.of(), 0),
                Identity.LOCAL,
                Map.of(),
                1,
                Features.ALL,
                "test");
        asked.clear();
        String denial = admission.denial(client, new Request.ToGroup(0, action)).orElseThrow();
        return asked.isEmpty() ? denial : String.join(", ", asked);
    }

    private String needs(Command command) {
        return needs(new Request.Propose(Entry.Origin.NONE, command, false));
    }

    @Test
    void ordersAreForAdministrators() {
        assertEquals(
                Collections.nCopies(3, Permission.ADMINISTER + " operate"),
                List.of(
                        needs(new Command.Revoke("shop/lock", 1)),
                        needs(new Request.Reload(new NodeId("a"))),
                        needs(new Request.MoveLeader(new NodeId("a")))));
        assertTrue(needs(new Command.Advance(1)).startsWith("only the leader"));
    }

    @Test
    void registersAndLocksNeedTheRightForTheirSpace() {
        Command.Transaction write =
                new Command.Transaction(List.of(new Write("shop", "a", Optional.empty(), Condition.always())));
        Duration ttl = Duration.ofSeconds(1);
        Stream.of(
                        new Command.Identified(new Command.Id(1, 1), write),
                        new Command.Settle("shop", new Command.Id(1, 1)),
                        new Command.Expiring(write, ttl),
                        new Command.Owned(write, new Condition.Held("shop/lock", 1)),
                        new Command.DeletePrefix("shop", ""),
                        new Command.RenewFor(new Command.Claim("shop/lock", 1), ttl))
                .forEach(each -> assertEquals(Permission.CALL + " write.shop", needs(each)));
        Stream.of(new Query.Lasting("shop"), new Query.OneLock("shop/lock"))
                .forEach(each -> assertEquals(
                        Permission.CALL + " read.shop", needs(new Request.Read(each, Reads.LINEARIZABLE))));
    }
}
