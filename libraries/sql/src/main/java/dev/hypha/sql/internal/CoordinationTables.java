package dev.hypha.sql.internal;

import com.fasterxml.jackson.databind.util.RawValue;
import dev.hypha.NodeId;
import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.CoordinationException;
import dev.hypha.coordination.LockInfo;
import dev.hypha.coordination.SpaceUsage;
import dev.hypha.coordination.Topology;
import dev.hypha.coordination.internal.SpaceUse;
import dev.hypha.security.Access;
import dev.hypha.security.Permission;
import dev.hypha.sql.spi.ClusterScan;
import dev.hypha.sql.spi.Requester;
import dev.hypha.sql.spi.Table;
import dev.hypha.sql.spi.TableProvider;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The tables of locks, registers and consensus groups. Coordination has the rights of this process, so each reader
/// checks those of the user, as a node would check a client's.
public final class CoordinationTables implements TableProvider {
    record LockRow(
            String name,
            String space,
            long token,
            NodeId node,
            Optional<String> task,
            Duration heldSeconds,
            Duration remainingSeconds,
            int waiters) {}

    record RegisterRow(String space, String key, long revision, String value) {}

    record SpaceRow(String name, int consensusGroup, int registers, long bytes, long limitBytes) {}

    record ReplicaRow(int consensusGroup, long term, NodeId node, String role, long applied, long lag, long logBytes) {}

    /// For [java.util.ServiceLoader].
    public CoordinationTables() {}

    @Override
    public List<Table<?>> tables() {
        return List.of(
                Table.of("locks", "The locks that are held.", LockRow.class, CoordinationTables::readLocks),
                Table.of(
                        "registers",
                        "The registers of all spaces, with their values as JSON.",
                        RegisterRow.class,
                        CoordinationTables::readRegisters),
                Table.of(
                        "spaces",
                        "The spaces that have registers, and how full they are.",
                        SpaceRow.class,
                        CoordinationTables::readSpaces),
                Table.of(
                        "replicas",
                        "The replicas of each consensus group.",
                        ReplicaRow.class,
                        CoordinationTables::readReplicas));
    }

    private static Coordination coordination(ClusterScan scan) {
        return Coordination.of(scan.runtime()).within(scan.patience());
    }

    private static Coordination forOperators(ClusterScan scan) {
        scan.require(Permission.READ_STATE, Access.SOME_FUNCTION);
        return coordination(scan);
    }

    /// A space that the query names must be allowed. Another one that is denied counts as missing.
    private static boolean admits(ClusterScan scan, String space) {
        boolean hasPolicyVersion = scan.users().stream().anyMatch(Requester::hasPolicyVersion);
        return SpaceUse.READ.rightsTo(space, hasPolicyVersion).stream()
                .allMatch(right -> admits(scan, space, right.permission(), right.function()));
    }

    private static boolean admits(ClusterScan scan, String space, Permission permission, String function) {
        if (scan.values("space").isPresent()) {
            scan.require(permission, function);
        }
        Optional<String> denial = scan.denial(permission, function);
        denial.ifPresent(why -> scan.missing("space " + space, why));
        return denial.isEmpty();
    }

    private static void readLocks(ClusterScan scan, Consumer<LockRow> rows) throws InterruptedException {
        for (LockInfo lock : forOperators(scan).locks()) {
            String space = lock.name().split("/", 2)[0];
            if (scan.values("space").map(wanted -> wanted.contains(space)).orElse(true) && admits(scan, space)) {
                LockInfo.Claimant holder = lock.holder();
                rows.accept(new LockRow(
                        lock.name(),
                        space,
                        lock.token(),
                        holder.node(),
                        holder.task(),
                        holder.age(),
                        holder.remaining(),
                        lock.waiters().size()));
            }
        }
    }

    private static void readRegisters(ClusterScan scan, Consumer<RegisterRow> rows) throws InterruptedException {
        Optional<List<String>> named = scan.values("space");
        List<String> spaces = named.isPresent()
                ? named.get().stream().distinct().toList()
                : forOperators(scan).spaces().stream().map(SpaceUsage::space).toList();
        String prefix = scan.values("key")
                .filter(keys -> keys.size() == 1)
                .map(List::getFirst)
                .orElse("");
        for (String space : spaces) {
            try {
                if (admits(scan, space)) {
                    coordination(scan)
                            .registers(space, RawValue.class)
                            .list(prefix)
                            .all()
                            .forEach((key, register) -> rows.accept(new RegisterRow(
                                    space,
                                    key,
                                    register.revision(),
                                    String.valueOf(register.value().rawValue()))));
                }
            } catch (CoordinationException e) {
                if (named.isPresent()) {
                    throw e;
                }
                scan.missing("space " + space, String.valueOf(e.getMessage()));
            }
        }
    }

    private static void readSpaces(ClusterScan scan, Consumer<SpaceRow> rows) throws InterruptedException {
        forOperators(scan)
                .spaces()
                .forEach(it ->
                        rows.accept(new SpaceRow(it.space(), it.group(), it.registers(), it.bytes(), it.limit())));
    }

    private static void readReplicas(ClusterScan scan, Consumer<ReplicaRow> rows) throws InterruptedException {
        Topology topology = forOperators(scan).topology();
        topology.problems().forEach(scan::note);
        topology.groups()
                .forEach(group -> group.replicas()
                        .forEach(it -> rows.accept(new ReplicaRow(
                                group.number(),
                                group.term(),
                                it.node(),
                                it.role(),
                                it.applied(),
                                it.lag(),
                                it.logBytes()))));
    }
}
