package dev.hypha.ledger.hiero;

import com.hedera.hapi.node.base.SemanticVersion;
import com.hedera.hapi.platform.event.StateSignatureTransaction;
import com.swirlds.platform.state.ConsensusStateEventHandler;
import com.swirlds.platform.state.service.schemas.V0540RosterBaseSchema;
import com.swirlds.platform.system.InitTrigger;
import com.swirlds.platform.system.Platform;
import com.swirlds.state.State;
import com.swirlds.state.lifecycle.StateMetadata;
import com.swirlds.state.merkle.VirtualMapState;
import com.swirlds.state.merkle.VirtualMapStateImpl;
import dev.hypha.ledger.spi.LedgerEngine;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.hiero.consensus.model.event.Event;
import org.hiero.consensus.model.hashgraph.Round;
import org.hiero.consensus.model.transaction.ScopedSystemTransaction;
import org.hiero.consensus.platformstate.PlatformStateService;
import org.hiero.consensus.platformstate.V0540PlatformStateSchema;
import org.hiero.consensus.roster.RosterStateId;
import org.jspecify.annotations.Nullable;

/// Gives the commands of Hiero's rounds to the ledger, and the signatures of states back to Hiero.
final class RoundHandler implements ConsensusStateEventHandler {
    private static final long HEARD_NANOS = Duration.ofSeconds(10).toNanos();

    private final LedgerEngine.Application application;
    private final Map<Long, String> names;
    private final LongConsumer hadCommands;
    private final Map<String, Long> heardAt = new ConcurrentSkipListMap<>();
    private volatile boolean replaced;

    /// @param hadCommands gets the rounds whose signatures someone may wait for
    RoundHandler(LedgerEngine.Application application, Map<Long, String> names, LongConsumer hadCommands) {
        this.application = application;
        this.names = names;
        this.hadCommands = hadCommands;
    }

    /// Tells a state which of its tables are Hiero's own.
    @SuppressWarnings("unchecked") // Hiero's schemas have raw types
    static void declareTables(VirtualMapStateImpl state) {
        new V0540PlatformStateSchema()
                .statesToCreate()
                .forEach(it -> state.initializeState(new StateMetadata<>(PlatformStateService.NAME, it)));
        new V0540RosterBaseSchema()
                .statesToCreate()
                .forEach(it -> state.initializeState(new StateMetadata<>(RosterStateId.SERVICE_NAME, it)));
    }

    List<String> heard() {
        long now = System.nanoTime();
        return heardAt.entrySet().stream()
                .filter(each -> now - each.getValue() < HEARD_NANOS)
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public void onPreHandle(
            Event event, State state, Consumer<ScopedSystemTransaction<StateSignatureTransaction>> hiero) {
        @Nullable String author = names.get(event.getCreatorId().id());
        if (author != null) {
            heardAt.put(author, System.nanoTime());
            passSignatures(event, hiero);
        }
    }

    /// A member signs each round once, so more than this in one event only cost the others time.
    private static void passSignatures(
            Event event, Consumer<ScopedSystemTransaction<StateSignatureTransaction>> hiero) {
        Set<Long> rounds = new HashSet<>();
        event.forEachTransaction(each -> Outbox.signatureIn(each.getApplicationTransaction())
                .filter(signature -> rounds.add(signature.round()))
                .ifPresent(signature -> hiero.accept(
                        new ScopedSystemTransaction<>(event.getCreatorId(), event.getBirthRound(), signature))));
    }

    @Override
    public void onHandleConsensusRound(
            Round round, State any, Consumer<ScopedSystemTransaction<StateSignatureTransaction>> hiero) {
        try {
            handle(round, (VirtualMapState) any, hiero);
        } catch (RuntimeException | Error e) {
            // Hiero would log it, and go on without the rest of the round.
            org.apache.logging.log4j.LogManager.getLogger(RoundHandler.class)
                    .error("round {} has failed", round.getRoundNum(), e);
            application.ended(
                    LedgerEngine.End.BROKEN,
                    "HYP-LEDGER-010 round " + round.getRoundNum() + " cannot be applied: " + e
                            + "; see engine/hiero.log");
        }
    }

    private void handle(
            Round round, VirtualMapState state, Consumer<ScopedSystemTransaction<StateSignatureTransaction>> hiero) {
        HieroCells cells = new HieroCells(state);
        if (replaced) {
            replaced = false;
            var _ = application.reload(cells);
            if (Freeze.isComplete(state)) {
                application.ended(
                        LedgerEngine.End.RESTART, "the member has fetched the last state of its roster, and restarts");
            }
        }
        for (Event event : round) {
            @Nullable String author = names.get(event.getCreatorId().id());
            if (author != null) {
                passSignatures(event, hiero);
                event.forEachTransaction(each -> Outbox.commandIn(each.getApplicationTransaction())
                        .ifPresent(command -> {
                            application.apply(author, command);
                            hadCommands.accept(round.getRoundNum());
                        }));
            }
        }
        if (application.endRound(round.getRoundNum(), cells)) {
            Freeze.approach(round, state);
        }
    }

    @Override
    public boolean onSealConsensusRound(Round round, State state) {
        ((VirtualMapStateImpl) state).commitSingletons();
        return true;
    }

    @Override
    public void onStateInitialized(State state, Platform platform, InitTrigger why, @Nullable SemanticVersion before) {
        declareTables((VirtualMapStateImpl) state);
        if (why == InitTrigger.RECONNECT) {
            replaced = true;
        }
    }

    /// Whether Hiero has a fetched state that the ledger has not loaded yet.
    boolean isReplaced() {
        return replaced;
    }

    @Override
    public void onNewRecoveredState(State state) {}
}
