package dev.hypha.coordination.internal.server;

import dev.hypha.coordination.ProposalEvent;
import dev.hypha.coordination.Reads;
import dev.hypha.coordination.spi.ConsensusEngine;
import dev.hypha.coordination.spi.Group;
import dev.hypha.coordination.spi.GroupState;
import dev.hypha.coordination.spi.Replica;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// The engine without consensus. It applies each command immediately, on the thread that proposes it, and stores
/// nothing.
final class SingleNodeEngine implements ConsensusEngine {
    private static final OptionalLong TERM = OptionalLong.of(1);
    private static final CompletableFuture<?> CONFIRMED = CompletableFuture.completedFuture(true);

    @Override
    public <C, R> Group<C, R> open(String group, Set<String> members, Replica<C, R> replica) {
        return new Alone<>(members.iterator().next(), replica);
    }

    @Override
    public boolean isStored(String group) {
        return false;
    }

    @Override
    public void delete(String group) {}

    @Override
    public String address() {
        return "";
    }

    @Override
    public void locate(String member, String address) {}

    @Override
    public void close() {}

    private static final class Alone<C, R> implements Group<C, R> {
        private final String member;
        private final Replica<C, R> replica;
        private long index;

        Alone(String member, Replica<C, R> replica) {
            this.member = member;
            this.replica = replica;
        }

        @Override
        public OptionalLong term() {
            return TERM;
        }

        @Override
        public OptionalLong leading() {
            return TERM;
        }

        @Override
        public synchronized CompletableFuture<Commit<R>> propose(C command) {
            long position = ++index;
            return CompletableFuture.completedFuture(new Commit<>(
                    position,
                    replica.apply(position, command, 0),
                    () -> List.of(new ProposalEvent.Acknowledged(member, ""))));
        }

        @Override
        public CompletableFuture<?> confirmLeadership(Reads reads) {
            return CONFIRMED;
        }

        @Override
        public CompletableFuture<?> changeMembers(Set<String> members) {
            return CompletableFuture.failedFuture(
                    new UnsupportedOperationException("the single-node engine has one member"));
        }

        @Override
        public CompletableFuture<?> handOver(String successor) {
            return changeMembers(Set.of(successor));
        }

        @Override
        public synchronized GroupState state() {
            return new GroupState(
                    GroupState.Health.RUNNING,
                    "",
                    new GroupState.Leadership(1, Optional.of(member), 0),
                    List.of(member),
                    new GroupState.Log(0, index, index, 0));
        }
    }
}
