package dev.hypha.coordination.ratis;

import dev.hypha.coordination.ProposalEvent;
import dev.hypha.coordination.Reads;
import dev.hypha.coordination.spi.EngineContext;
import dev.hypha.coordination.spi.Group;
import dev.hypha.coordination.spi.GroupState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.function.CheckedFunction;
import org.jspecify.annotations.Nullable;

/// The operations of one group, as requests to the local Ratis server.
final class RatisGroup<C, R> implements Group<C, R> {
    private static final long HAND_OVER_MILLIS = 3_000;

    /// Frees the batcher if Ratis never answers.
    private static final long APPEND_SECONDS_MAX = 30;

    private static final long CHANGE_MINUTES_MAX = 10;

    private final RatisDivision<C, R> division;
    private final RaftGroupId id;
    private final Batcher<R> batcher;
    private final ReadIndex reads;

    RatisGroup(EngineContext context, RatisDivision<C, R> division, Executor threads) {
        this.division = division;
        this.id = RatisDivision.idOf(division.name());
        this.batcher = new Batcher<>(context.batchSize(), threads, this::append);
        this.reads = new ReadIndex(this::currentVoters, member -> context.termOf(member, division.name()));
    }

    RatisDivision<C, R> division() {
        return division;
    }

    @Override
    public OptionalLong term() {
        return division.running()
                .map(it -> OptionalLong.of(it.raft().getInfo().getCurrentTerm()))
                .orElse(OptionalLong.empty());
    }

    @Override
    public OptionalLong leading() {
        return division.running()
                .map(it -> {
                    RatisMachine.TermStart start = it.machine().termStart();
                    DivisionInfo info = it.raft().getInfo();
                    boolean leads = info.isLeaderReady()
                            && info.getCurrentTerm() == start.term()
                            && System.nanoTime() - start.nanos() > ReadIndex.SILENCE_NANOS;
                    return leads ? OptionalLong.of(start.term()) : OptionalLong.empty();
                })
                .orElse(OptionalLong.empty());
    }

    @Override
    public CompletableFuture<Commit<R>> propose(C command) {
        return batcher.add(division.replica().encode(command));
    }

    private CompletableFuture<Commit<List<R>>> append(List<byte[]> commands) {
        return request(raft -> ((RaftClientAsynchronousProtocol) raft)
                        .submitClientRequestAsync(RaftClientRequest.newBuilder()
                                .setClientId(RatisDivision.CLIENT)
                                .setServerId(raft.getId())
                                .setGroupId(id)
                                .setCallId(CallId.getAndIncrement())
                                .setType(RaftClientRequest.writeRequestType())
                                .setMessage(RatisMachine.entryOf(commands))
                                .build()))
                .orTimeout(APPEND_SECONDS_MAX, TimeUnit.SECONDS)
                .thenApply(reply -> {
                    if (leading().isEmpty()) { // elected again since the command was queued, and still silent
                        throw new IllegalStateException("the leader has changed");
                    }
                    @SuppressWarnings("unchecked") // the reply of a local request is the machine's own object
                    List<R> results = ((RatisMachine.Results<R>) reply.getMessage()).all();
                    return new Commit<>(reply.getLogIndex(), results, () -> votes(reply.getLogIndex()));
                });
    }

    private List<ProposalEvent.Acknowledged> votes(long index) {
        List<String> members = new ArrayList<>();
        division.running().map(RatisDivision.Running::raft).ifPresent(raft -> {
            if (raft.getRaftLog().getFlushIndex() >= index) {
                members.add(raft.getId().toString());
            }
            var followers = raft.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
            long @Nullable [] matched = raft.getInfo().getFollowerMatchIndices(); // in the same order
            for (int i = 0; matched != null && matched.length == followers.size() && i < matched.length; i++) {
                if (matched[i] >= index) {
                    members.add(followers.get(i).getId().getId().toStringUtf8());
                }
            }
        });
        return members.stream()
                .map(member -> new ProposalEvent.Acknowledged(member, ""))
                .toList();
    }

    @Override
    public CompletableFuture<?> confirmLeadership(Reads how) {
        return how == Reads.LEASE && reads.hasLease(leading().orElse(0))
                ? CompletableFuture.completedFuture(true)
                : reads.confirm();
    }

    private Optional<ReadIndex.Voters> currentVoters() {
        OptionalLong term = leading();
        return division.running().filter(_ -> term.isPresent()).map(it -> {
            RaftConfiguration members = it.raft().getRaftConf();
            List<Set<String>> sets = Stream.of(members.getCurrentPeers(), members.getPreviousPeers())
                    .filter(peers -> !peers.isEmpty())
                    .map(peers ->
                            peers.stream().map(peer -> peer.getId().toString()).collect(Collectors.toSet()))
                    .toList();
            return new ReadIndex.Voters(it.raft().getId().toString(), term.getAsLong(), sets);
        });
    }

    @Override
    public CompletableFuture<?> changeMembers(Set<String> members) {
        return request(raft -> raft.getRaftServer()
                        .setConfigurationAsync(new SetConfigurationRequest(
                                RatisDivision.CLIENT,
                                raft.getId(),
                                id,
                                CallId.getAndIncrement(),
                                members.stream().map(MemberAddresses::peer).toList())))
                .orTimeout(CHANGE_MINUTES_MAX, TimeUnit.MINUTES);
    }

    @Override
    public CompletableFuture<?> handOver(String member) {
        return request(raft -> raft.getRaftServer()
                .transferLeadershipAsync(new TransferLeadershipRequest(
                        RatisDivision.CLIENT,
                        raft.getId(),
                        id,
                        CallId.getAndIncrement(),
                        RaftPeerId.valueOf(member),
                        HAND_OVER_MILLIS)));
    }

    /// Turns all ways in which Ratis reports a failure into a failed future.
    private CompletableFuture<RaftClientReply> request(
            CheckedFunction<RaftServer.Division, CompletableFuture<RaftClientReply>, IOException> sender) {
        try {
            return sender.apply(division.running()
                            .orElseThrow(() -> new IOException("the replica does not run"))
                            .raft())
                    .thenApply(reply -> {
                        if (!reply.isSuccess()) {
                            throw new CompletionException(reply.getException());
                        }
                        return reply;
                    });
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public GroupState state() {
        return division.state();
    }
}
