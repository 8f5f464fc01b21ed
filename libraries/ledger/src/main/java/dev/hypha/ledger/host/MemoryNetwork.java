package dev.hypha.ledger.host;

import dev.hypha.ledger.Proof;
import dev.hypha.ledger.Roster;
import dev.hypha.ledger.spi.LedgerEngine;
import dev.hypha.security.internal.Ed25519;
import java.security.PrivateKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/// The engines of all members in one JVM. One thread orders the commands, which needs no consensus. Each member has
/// its own state, and really signs it.
final class MemoryNetwork implements AutoCloseable {
    private final BlockingQueue<Sent> sent = new LinkedBlockingQueue<>();
    private final Map<String, Engine> running = new ConcurrentSkipListMap<>();
    private final Thread orderer;
    private volatile Roster roster;
    private MemoryCells agreed = new MemoryCells();
    private long round;

    @SuppressWarnings("ArrayRecordComponent") // it only waits in the queue
    private record Sent(String author, byte[] command) {}

    MemoryNetwork(Roster first) {
        roster = first;
        orderer = Thread.ofPlatform().daemon().name("hypha-ledger-memory").start(this::order);
    }

    LedgerEngine engine(String member, PrivateKey key) {
        return new Engine(member, key);
    }

    Roster roster() {
        return roster;
    }

    private void order() {
        try {
            while (true) {
                List<Sent> commands = new ArrayList<>(List.of(sent.take()));
                sent.drainTo(commands);
                runRound(commands);
            }
        } catch (InterruptedException | CancellationException e) {
            running.clear();
        }
    }

    private synchronized void runRound(List<Sent> commands) throws InterruptedException {
        while (!roster.hasQuorum(running.keySet())) {
            wait();
        }
        round++;
        Set<Engine> changing = new HashSet<>();
        for (Engine each : running.values()) {
            commands.forEach(command -> each.application().apply(command.author, command.command));
            if (each.application().endRound(round, each.cells)) {
                changing.add(each);
            }
        }
        Optional<Engine> typical = running.values().stream()
                .filter(each -> roster.hasQuorum(agreeing(each)))
                .findFirst();
        List<String> signers = typical.map(this::agreeing).orElse(List.of());
        for (Engine each : running.values()) {
            if (signers.contains(each.name)) {
                agreed = each.cells;
                each.application().signed(round);
            } else {
                each.end(typical.isPresent() ? LedgerEngine.End.DIVERGED : LedgerEngine.End.BROKEN);
            }
        }
        if (typical.filter(changing::contains).isPresent()) {
            running.values().forEach(each -> roster = each.application().changeRoster(each.cells));
            running.values().stream()
                    .filter(each -> roster.member(each.name).isEmpty())
                    .forEach(each -> each.end(LedgerEngine.End.REMOVED));
        }
    }

    private List<String> agreeing(Engine with) {
        return running.values().stream()
                .filter(each -> each.cells.agreesWith(with.cells))
                .map(each -> each.name)
                .toList();
    }

    @Override
    public void close() {
        orderer.interrupt();
    }

    private final class Engine implements LedgerEngine {
        final String name;
        final PrivateKey key;
        MemoryCells cells = new MemoryCells();
        private @Nullable Application application;

        Engine(String name, PrivateKey key) {
            this.name = name;
            this.key = key;
        }

        Application application() {
            return Objects.requireNonNull(application);
        }

        @Override
        public void start(Roster known, Application receiver) {
            synchronized (MemoryNetwork.this) {
                application = receiver;
                cells = agreed.copy();
                var _ = receiver.reload(cells);
                running.put(name, this);
                MemoryNetwork.this.notifyAll();
            }
        }

        void end(End end) {
            close();
            application().ended(end, "in round " + round);
        }

        @Override
        public void submit(byte[] command) {
            sent.add(new Sent(name, command));
        }

        @Override
        public CompletableFuture<Optional<Proven>> prove(String cell) {
            synchronized (MemoryNetwork.this) {
                List<String> signers = agreeing(this);
                if (!roster.hasQuorum(signers)) {
                    return CompletableFuture.failedFuture(new IllegalStateException("only " + signers + " can sign"));
                }
                return CompletableFuture.completedFuture(cells.get(cell).map(value -> {
                    MemoryCells.Branch branch = cells.branchOf(cell);
                    return new Proven(
                            value,
                            new Proof(
                                    branch.path(),
                                    running.values().stream()
                                            .filter(each -> signers.contains(each.name))
                                            .map(each ->
                                                    new Proof.Signed(each.name, Ed25519.sign(each.key, branch.root())))
                                            .toList()));
                }));
            }
        }

        @Override
        public String state() {
            return roster.hasQuorum(running.keySet()) ? "active" : "checking";
        }

        @Override
        public List<String> heard() {
            return List.copyOf(running.keySet());
        }

        @Override
        public void close() {
            synchronized (MemoryNetwork.this) {
                running.remove(name, this);
            }
        }
    }
}
