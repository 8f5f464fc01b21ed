package dev.hypha.ledger.internal.member;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.NodeInfo;
import dev.hypha.Outcome;
import dev.hypha.Placement;
import dev.hypha.coordination.CoordinationException;
import java.time.Duration;
import java.util.Optional;

/// The link to the node that has the ledger's name as its label.
record RemoteLink(DistributedRuntime runtime, String ledger) implements MemberLink {
    @Override
    public Optional<Answer> ask(Question question, Duration time) throws InterruptedException {
        Optional<NodeInfo> node = runtime.nodes().stream()
                .filter(each -> each.state() == NodeInfo.State.ACTIVE
                        && ledger.equals(each.labels().get(LedgerService.LABEL)))
                .findFirst();
        if (node.isEmpty()) {
            return Optional.empty();
        }
        byte[] bytes = Question.CODEC.encode(question);
        Call<byte[]> call = switch (MemberFunctions.rightFor(question)) {
            case STATUS -> MemberFunctionsCalls.status(ledger, bytes);
            case READ -> MemberFunctionsCalls.read(ledger, bytes);
            case WRITE -> MemberFunctionsCalls.write(ledger, bytes);
            case GOVERN -> MemberFunctionsCalls.govern(ledger, bytes);
        };
        JoinHandle<byte[]> handle = runtime.spawn(
                call.on(Placement.onNode(node.get().id()).orReject()).within(time));
        try {
            return switch (handle.outcome()) {
                case Outcome.Success(byte[] answer) -> Optional.of(Answer.CODEC.decode(answer));
                case Outcome.Failed(var _, Failure.Denied denied) ->
                    throw new CoordinationException(CoordinationException.Kind.DENIED, denied.message());
                case Outcome.Failed(var _, Failure.Threw threw) -> throw new IllegalStateException(threw.message());
                case Outcome.Failed(var _, Failure.TimedOut _) -> Optional.of(new Answer.Away(MemberRoutes.NO_QUORUM));
                case Outcome.Failed(var _, Failure other) ->
                    other.mayHaveRun() ? Optional.of(new Answer.Away(other.message())) : Optional.empty();
            };
        } finally {
            handle.cancel();
        }
    }
}
