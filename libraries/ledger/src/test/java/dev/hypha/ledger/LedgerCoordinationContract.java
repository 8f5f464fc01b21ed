package dev.hypha.ledger;

import dev.hypha.coordination.Coordination;
import dev.hypha.ledger.internal.member.LedgerView;
import dev.hypha.testkit.coordination.CoordinationContract;
import java.util.Set;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/// The tests of registers and locks, between two programs of one member: ids of writes and forced releases do not
/// reach other members.
@ExtendWith(LedgerCoordinationContract.OnlyRegistersAndLocks.class)
public abstract class LedgerCoordinationContract extends CoordinationContract {
    protected abstract Members members();

    /// A ledger has no leader, no groups and no bus.
    static final class OnlyRegistersAndLocks implements ExecutionCondition {
        private static final Set<String> OTHERS = Set.of(
                "proposalCanBeWatched", "topologyNamesLeadersAndAllReplicasAgree", "eventsReachEveryNodeInOrder");

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return context.getTestMethod()
                            .filter(method -> OTHERS.contains(method.getName()))
                            .isPresent()
                    ? ConditionEvaluationResult.disabled("it is not about registers or locks")
                    : ConditionEvaluationResult.enabled("");
        }
    }

    @Override
    protected Coordination here() {
        return ((LedgerView) members().of("a")).coordination();
    }

    @Override
    protected Coordination there() {
        return here().within(Steps.LONG);
    }
}
