package dev.hypha.ledger.internal.member;

import dev.hypha.coordination.internal.state.Query;
import dev.hypha.coordination.internal.state.Result;
import dev.hypha.ledger.Founding;
import dev.hypha.ledger.Handover;
import dev.hypha.ledger.Ledger;
import dev.hypha.ledger.LedgerStatus;
import dev.hypha.ledger.Receipt;
import dev.hypha.ledger.Roster;
import dev.hypha.ledger.RosterChain;
import dev.hypha.ledger.internal.proof.RegisterCell;
import dev.hypha.ledger.internal.state.Action;
import dev.hypha.ledger.internal.state.LedgerMachine;
import dev.hypha.ledger.internal.state.LogEntry;
import dev.hypha.ledger.internal.state.Rosters;
import dev.hypha.ledger.internal.state.StateFormat;
import dev.hypha.ledger.spi.Cells;
import dev.hypha.ledger.spi.LedgerEngine;
import dev.hypha.spi.WireException;
import dev.hypha.spi.internal.NodeLog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// One organisation's member: connects the state machine with an engine, and answers that organisation's programs.
/// Thread safe.
public final class RunningMember implements LedgerEngine.Application, AutoCloseable {
    private static final Logger LOG = NodeLog.of(Ledger.class);
    private static final long TICK_MILLIS = 100;
    private static final long ENDORSE_MILLIS = 1000;
    private static final long ANNOUNCE_MILLIS = 5000;

    private final Founding founding;
    private final String id;
    private final String self;
    private final LedgerEngine engine;
    private final Host host;
    private final OpenCommands open = new OpenCommands();
    private final Map<String, Long> applied = new HashMap<>();
    private final Map<String, Long> ignored = new HashMap<>();
    private final ScheduledExecutorService ticker = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("hypha-ledger").factory());
    private @Nullable LedgerMachine machine;
    private Roster known;
    private long round;
    private long signedRound;
    private long endorseAt = now();
    private long announceAt = now();
    private boolean commandsInRound;
    private volatile boolean closed;

    /// How many outcomes this member has had, as of the last round.
    private volatile long outcomes;

    /// What keeps a member running.
    public interface Host {
        /// Stores rosters that have taken office, unless it knows them.
        void remember(RosterChain chain);

        void ended(LedgerEngine.End end, String why);
    }

    /// @param known the latest roster that is known to have taken office
    public RunningMember(Founding founding, Roster known, String self, LedgerEngine engine, Host host) {
        this.founding = founding;
        this.id = founding.id();
        this.known = known;
        this.self = self;
        this.engine = engine;
        this.host = host;
    }

    public void start() {
        engine.start(roster(), this);
        announcement().ifPresent(engine::submit);
        var _ = ticker.scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /// The name of the ledger.
    public String ledger() {
        return founding.name();
    }

    private static long now() {
        return Math.floorDiv(System.nanoTime(), 1_000_000);
    }

    private LedgerMachine machine() {
        return Objects.requireNonNull(machine, "the engine has not loaded a state");
    }

    private synchronized Roster roster() {
        return known;
    }

    // ---- for programs

    /// Cancelling the answer ends the repetitions of a command.
    public CompletableFuture<Answer> ask(Question question) {
        return switch (question) {
            case Question.Act act
            when (act.action() instanceof Action.Send send && send.ledger().equals(id))
                    || (act.action() instanceof Action.Pay pay && pay.ledger().equals(id)) ->
                refusal("HYP-LEDGER-007 tokens that are sent to their own ledger would be lost; transfer them");
            case Question.Act(long number, Optional<Long> after, Action action) ->
                send(new LogEntry(number, after.orElse(outcomes), action), Optional.empty());
            case Question.Read(Query query) -> send(unrecorded(new Action.Marker()), Optional.of(query));
            case Question.Prove(String space, String key) -> {
                CompletableFuture<Answer> marked = send(unrecorded(new Action.Marker()), Optional.empty());
                CompletableFuture<Answer> proven = marked.thenComposeAsync(
                        answer -> answer instanceof Answer.Away ? marked : prove(space, key), ticker);
                var _ = proven.whenComplete((_, _) -> marked.cancel(false));
                yield proven.exceptionally(_ -> new Answer.Away("it has no signed state at the moment"));
            }
            case Question.Status() -> CompletableFuture.completedFuture(new Answer.Report(status()));
        };
    }

    private static LogEntry unrecorded(Action action) {
        return new LogEntry(ThreadLocalRandom.current().nextLong(), 0, action);
    }

    private CompletableFuture<Answer> send(LogEntry entry, Optional<Query> query) {
        OpenCommands.Open command = new OpenCommands.Open(entry, query);
        if (command.command.length > LedgerEngine.COMMAND_BYTES_MAX) {
            return refusal("HYP-LEDGER-009 the command has " + command.command.length + " bytes, and the limit is "
                    + LedgerEngine.COMMAND_BYTES_MAX + "; use smaller values");
        }
        open.add(command, now());
        if (closed) { // after the adding, so that either this or close() answers
            return CompletableFuture.completedFuture(new Answer.Away("it has stopped"));
        }
        engine.submit(command.command);

        return command.answer;
    }

    private static CompletableFuture<Answer> refusal(String message) {
        return CompletableFuture.completedFuture(new Answer.Decided(new Result.NotPossible(message), 0));
    }

    private CompletableFuture<Answer> prove(String space, String key) {
        return engine.prove(RegisterCell.key(space, key)).thenCompose(found -> {
            if (found.isEmpty()) {
                return refusal("HYP-LEDGER-012 the space '" + space + "' has no register '" + key
                        + "'; a proposal writes it only when it has its approvals");
            }
            RegisterCell cell = RegisterCell.parse(found.get().value());
            Receipt receipt = new Receipt(
                    id,
                    space,
                    key,
                    cell.json(),
                    cell.revision(),
                    cell.author(),
                    found.get().proof(),
                    handovers());
            var _ = receipt.verify(founding); // the roster may have changed since the proof
            return CompletableFuture.completedFuture(new Answer.Proven(receipt));
        });
    }

    private synchronized List<Handover> handovers() {
        return machine().rosters().chain().rosters();
    }

    public synchronized LedgerStatus status() {
        return new LedgerStatus(
                founding.name(),
                id,
                self,
                engine.state(),
                round,
                signedRound,
                known,
                engine.heard(),
                machine().spaces(),
                machine().openProposals());
    }

    synchronized long waiting() {
        return open.size();
    }

    synchronized Map<String, Long> appliedCommands() {
        return Map.copyOf(applied);
    }

    synchronized Map<String, Long> ignoredCommands() {
        return Map.copyOf(ignored);
    }

    // ---- by itself

    private void tick() {
        try {
            List<byte[]> commands;
            Optional<Roster> unproven;
            boolean active = engine.state().equals("active");
            synchronized (this) {
                commands = open.tick(now(), active);
                List<Long> due = active ? machine().dueTimers() : List.of();
                if (!due.isEmpty()) {
                    commands.add(LogEntry.CODEC.encode(unrecorded(new Action.Elapsed(due))));
                }
                unproven = machine().rosters().unproven().filter(_ -> active && now() >= endorseAt);
            }
            if (active) {
                announcement().ifPresent(commands::add);
            }
            commands.forEach(engine::submit);
            unproven.ifPresent(this::endorse);
        } catch (RuntimeException e) {
            LOG.error("the member {} of {} has failed to send its commands, and tries again", self, ledger(), e);
        }
    }

    private synchronized Optional<byte[]> announcement() {
        if (now() < announceAt || !machine().awaitedMembers().contains(self)) {
            return Optional.empty();
        }
        announceAt = now() + ANNOUNCE_MILLIS;
        return Optional.of(LogEntry.CODEC.encode(
                new LogEntry(ThreadLocalRandom.current().nextLong(), outcomes, StateFormat.ANNOUNCEMENT)));
    }

    /// Every member does this, because any one of them may be down.
    private void endorse(Roster next) {
        String cell = RegisterCell.key(RegisterCell.SYSTEM, RegisterCell.rosterKey(next.number()));
        var _ = engine.prove(cell)
                .thenAccept(found -> found.ifPresent(proven -> {
                    synchronized (this) {
                        endorseAt = now() + ENDORSE_MILLIS;
                    }
                    Handover handover = new Handover(
                            next, RegisterCell.parse(proven.value()).revision(), proven.proof());
                    engine.submit(LogEntry.CODEC.encode(unrecorded(new Action.Endorse(handover))));
                }));
    }

    // ---- for the engine

    @Override
    public synchronized Roster reload(Cells state) {
        if (machine != null) {
            machine.close();
        }
        machine = new LedgerMachine(founding, state, RunningMember::now);
        outcomes = machine.outcomes(self);
        open.stateReplaced(now());
        return rosterOfState();
    }

    private Roster rosterOfState() {
        Roster current = machine().rosters().current();
        if (current.number() > known.number()) {
            known = current;
            host.remember(machine().rosters().chain());
        }
        return current;
    }

    @Override
    public synchronized void apply(String author, byte[] command) {
        commandsInRound = true;
        Optional<LedgerMachine.Decided> decided = machine().apply(author, command);
        (decided.isPresent() ? applied : ignored).merge(author, 1L, Long::sum);
        if (!author.equals(self)) {
            return;
        } else if (decided.isPresent()) {
            open.applied(decided.get().id(), decided.get().result(), now());
        } else {
            try {
                open.skipped(LogEntry.CODEC.decode(command).id(), now());
            } catch (WireException e) {
                LOG.debug("someone else has sent a command with the key of {}", self, e);
            }
        }
    }

    @Override
    public synchronized boolean endRound(long number, Cells state) {
        round = number;
        machine().endRound(state);
        outcomes = machine().outcomes(self);
        if (commandsInRound) {
            open.endRound(number, query -> machine().query(self, query));
            commandsInRound = false;
        }
        return machine().rosters().isChangeDue();
    }

    @Override
    public synchronized Roster changeRoster(Cells state) {
        Roster next = machine().changeRoster(state);
        commandsInRound = true;
        LOG.info("roster {} of {} takes office: {}", next.number(), ledger(), next.names());
        return rosterOfState();
    }

    @Override
    public void signed(long number) {
        List<OpenCommands.Open> done;
        synchronized (this) {
            signedRound = number;
            done = open.signed(number);
        }
        done.forEach(each -> each.answer.complete(new Answer.Decided(each.result, outcomes)));
    }

    @Override
    public boolean learnRosters(Cells state) {
        RosterChain chain = Rosters.provenIn(state, founding);
        boolean later = chain.rosters().size() > roster().number();
        if (later) {
            host.remember(chain);
        }
        return later;
    }

    @Override
    public void ended(LedgerEngine.End end, String why) {
        host.ended(end, why);
    }

    @Override
    public void close() {
        engine.close();
        ticker.shutdown();
        List<OpenCommands.Open> left;
        synchronized (this) {
            closed = true;
            left = open.takeAll();
            machine().close();
        }
        left.forEach(each -> each.answer.complete(new Answer.Away("it has stopped")));
    }
}
