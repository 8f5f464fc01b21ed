package dev.hypha.coordination.internal.server;

import dev.hypha.coordination.Coordination;
import dev.hypha.coordination.Hold;
import dev.hypha.coordination.Reads;
import dev.hypha.coordination.internal.client.CoordinationView;
import dev.hypha.coordination.internal.net.Exchange;
import dev.hypha.coordination.internal.net.Reply;
import dev.hypha.coordination.internal.net.Request;
import dev.hypha.coordination.internal.state.Spaces;
import dev.hypha.coordination.spi.EngineContext;
import dev.hypha.coordination.spi.GroupState;
import dev.hypha.spi.internal.NodeLog;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Keeps the groups that this member leads on the members that [GroupPlacement] chooses. A lock makes sure that only
/// one group of the cluster moves at a time.
///
/// Each round does this for each group:
///
/// 1. It hands the leadership over if its own replica has withdrawn, or else starts a [Comparison] if one is due.
///    It opens its term if no write has done so ([TermOpening]).
/// 2. If the members must change, it takes the lock, and confirms that it still leads.
/// 3. It deletes the replicas of former members.
/// 4. It adds or removes one member.
final class GroupRebalancer {
    private static final Logger LOG = NodeLog.of(Coordination.class);
    private static final String MOVES = Spaces.SYSTEM + "/moves";
    private static final Duration MOVES_TTL = Duration.ofSeconds(5);
    private static final Duration HAND_OVER_TIMEOUT = Duration.ofSeconds(3);

    private final CoordinationSettings settings;
    private final Replicas replicas;
    private final MemberReports reports;

    GroupRebalancer(CoordinationSettings settings, Replicas replicas, MemberReports reports) {
        this.settings = settings;
        this.replicas = replicas;
        this.reports = reports;
    }

    /// Makes one round, and returns whether it has changed a group.
    boolean round(Coordination coordination) throws InterruptedException {
        for (HostedGroup hosted : led()) {
            hosted.openTerm();
            if (hosted.report().state().health() == GroupState.Health.WITHDRAWN) {
                Exchange.await(handOver(hosted));
            } else if (hosted.comparison().isDue(settings.duration("check-period"))) {
                var unusedReply = hosted.comparison().run();
            }
        }
        if (led().isEmpty()) {
            return false;
        }
        Set<String> retired =
                coordination
                        .registers(Spaces.SYSTEM, Boolean.class)
                        .list(CoordinationView.RETIRED)
                        .all()
                        .keySet()
                        .stream()
                        .map(key -> key.substring(CoordinationView.RETIRED.length()))
                        .collect(Collectors.toSet());
        boolean changed = false;
        for (HostedGroup hosted : led()) {
            if (plan(hosted, retired).isPresent()
                    || !formerMembers(hosted.number(), hosted.group().state()).isEmpty()) {
                try (Hold _ = coordination.lock(MOVES, MOVES_TTL, MOVES_TTL)) {
                    // Another group may have moved while this one waited for the lock, so the move is planned again.
                    reports.refresh();
                    changed |= move(hosted, retired);
                } catch (ExecutionException e) {
                    LOG.warn(
                            "group {} could not be moved, and tries again: {}",
                            hosted.number(),
                            String.valueOf(e.getCause()));
                }
            }
        }
        return changed;
    }

    private List<HostedGroup> led() {
        return replicas.open().values().stream()
                .filter(hosted -> hosted.group().leading().isPresent())
                .toList();
    }

    private Map<String, Reply.Report> live() {
        return replicas.bootstrap().map(reports::live).orElse(Map.of());
    }

    private Optional<GroupPlacement.Move> plan(HostedGroup hosted, Set<String> retired) {
        Map<String, Reply.Report> live = live();
        List<String> members = hosted.group().state().members();
        Set<String> healthy = new HashSet<>(live.keySet());
        healthy.removeIf(
                member -> !members.contains(member) && !hosted.opening().admits(member));
        Set<String> broken = new HashSet<>();
        Set<String> awaited = new HashSet<>();
        for (String member : members) {
            Reply.@Nullable Report report = live.get(member);
            if (report == null) {
                if (live.keySet().stream().map(EngineContext::nodeOf).anyMatch(EngineContext.nodeOf(member)::equals)) {
                    broken.add(member); // its node has another folder now
                } else if (reports.absence(member).compareTo(settings.duration("replace-after")) < 0) {
                    awaited.add(member);
                }
            } else if (health(report, hosted) == GroupState.Health.WITHDRAWN) {
                broken.add(member);
            } else if (health(report, hosted) == GroupState.Health.FAILED) {
                healthy.remove(member);
                awaited.add(member);
            }
        }
        return new GroupPlacement(settings.number("replicas"), reports.zones(healthy), awaited, retired)
                .next(hosted.number(), members, broken);
    }

    private static GroupState.Health health(Reply.Report report, HostedGroup hosted) {
        Reply.@Nullable ReplicaReport replica = report.replicas().get(hosted.number());
        // A member without a replica has lost its data, so it is removed and added again like a withdrawn one.
        return replica == null ? GroupState.Health.WITHDRAWN : replica.state().health();
    }

    /// The nodes that still have a replica, although they are not members.
    private List<String> formerMembers(int group, GroupState state) {
        return live().values().stream()
                .filter(report ->
                        report.replicas().containsKey(group) && !state.members().contains(report.member()))
                .map(Reply.Report::member)
                .toList();
    }

    private boolean move(HostedGroup hosted, Set<String> retired) throws InterruptedException, ExecutionException {
        GroupState state = hosted.group().state();
        // A later leader may undo a change of members that is not committed, and would then need the replica that this
        // one deletes as a former member's.
        if (!hosted.group().leading().equals(OptionalLong.of(state.leadership().term()))
                || state.log().committed() < state.log().membersIndex()) {
            return false;
        }
        // A deposed leader may not know it yet, and would delete the replicas that its successor has added.
        hosted.group().confirmLeadership(Reads.LINEARIZABLE).get();
        for (String former : formerMembers(hosted.number(), state)) {
            order(hosted, Request.Verb.DROP, former, state);
        }
        if (!(plan(hosted, retired).orElse(null) instanceof GroupPlacement.Move(boolean adds, String member))) {
            return false;
        }
        Set<String> members = new TreeSet<>(state.members());
        if (adds) {
            if (!hosted.opening().beginJoining(member)) {
                return false;
            }
            try {
                // The replica must exist first, because the leader sends it the log during the change.
                order(hosted, Request.Verb.HOST, member, state);
                members.add(member);
                hosted.group().changeMembers(members).get();
            } finally {
                hosted.opening().endJoining();
            }
        } else if (member.equals(replicas.member())) {
            Exchange.await(handOver(hosted)); // the next leader removes this member
            return false;
        } else {
            members.remove(member);
            hosted.group().changeMembers(members).get();
        }
        LOG.info(
                "group {} has {} {}; its members are {}", hosted.number(), adds ? "added" : "removed", member, members);
        return true;
    }

    private static void order(HostedGroup hosted, Request.Verb verb, String member, GroupState state)
            throws InterruptedException, ExecutionException {
        if (hosted.order(verb, member, state).get() instanceof Reply.Retry retry) {
            throw new ExecutionException(new IllegalStateException(retry.why()));
        }
    }

    /// Hands all groups to other members, so that a planned stop needs no election timeout.
    CompletableFuture<?> handOverAll() {
        return Exchange.all(led().stream().map(this::handOver).toList());
    }

    /// The result never fails.
    private CompletableFuture<?> handOver(HostedGroup hosted) {
        List<String> members = hosted.group().state().members();
        List<String> successors = live().values().stream()
                .filter(report -> health(report, hosted) == GroupState.Health.RUNNING)
                .map(Reply.Report::member)
                .filter(member -> members.contains(member) && !member.equals(replicas.member()))
                .toList();
        if (successors.isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        return hosted.group()
                .handOver(successors.get(ThreadLocalRandom.current().nextInt(successors.size())))
                .handle((_, failure) -> failure == null)
                .completeOnTimeout(false, HAND_OVER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
}
