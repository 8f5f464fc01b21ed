package dev.hypha.units.internal;

import dev.hypha.Call;
import dev.hypha.NodeId;
import dev.hypha.Progress;
import dev.hypha.spi.UnitNames;
import dev.hypha.spi.internal.Durations;
import dev.hypha.units.UnitChange;
import dev.hypha.units.UnitException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Makes one change to a unit: it signs the next state, lets the workers get ready for it, and stores it. If another
/// change comes first, it begins again. For one thread.
public final class Deployer {
    private static final int COPIES = 2;
    private static final int ATTEMPTS = 50;

    /// For a worker that fetches, compiles or sets up a version.
    static final Duration LOADING = Duration.ofMinutes(5);

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Requests requests;
    private final Function<String, Signed> signing;
    private final Consumer<Progress> progress;

    /// The workers that take part, and why others do not.
    private final List<NodeId> workers = new ArrayList<>();

    private final SortedMap<NodeId, Reply> absent = new TreeMap<>();

    @FunctionalInterface
    private interface Preparation {
        void run(Signed next) throws InterruptedException;
    }

    /// Creates a deployer.
    ///
    /// @param signing signs the JSON of a state
    public Deployer(Requests requests, Function<String, Signed> signing, Consumer<Progress> progress) {
        this.requests = requests;
        this.signing = signing;
        this.progress = progress;
    }

    /// Does what `Units.deploy` describes.
    public UnitChange deploy(String version, Bundle bundle) throws InterruptedException {
        long now = Instant.now().getEpochSecond();
        UnitChange done = change(
                version,
                state -> state.deploying(
                        new UnitState.Version(version, bundle.manifestLike(state.hashOf(version)), now)),
                next -> upload(next, version, bundle));
        return new UnitChange(
                done.nodes(),
                Stream.concat(bundle.warnings().stream(), done.warnings().stream())
                        .toList());
    }

    /// Does what `Units.activate` describes.
    public UnitChange activate(String version, boolean acceptsChanges, Optional<String> check)
            throws InterruptedException {
        return change(version, state -> state.activating(version), next -> {
            var _ = agreeing(UnitFunctionsCalls.prepare(next, acceptsChanges).within(LOADING));
            if (check.isPresent()) {
                var _ = agreeing(UnitFunctionsCalls.check(next, check.get()).within(LOADING));
            }
        });
    }

    /// Does what `Units.remove` describes.
    public UnitChange remove(String unit, Duration wait) throws InterruptedException {
        long begun = System.nanoTime();
        return change(unit, state -> state.removing(unit), next -> {
            // Twice, because a child may be on its way while the workers count.
            for (int idle = 0; idle < 2; ) {
                Map<NodeId, String> busy = new TreeMap<>();
                agreeing(UnitFunctionsCalls.users(next, unit).within(Requests.QUESTION))
                        .forEach((node, reply) -> busy.put(node, reply.text()));
                busy.values().removeIf("0"::equals);
                idle = busy.isEmpty() ? idle + 1 : 0;
                if (idle == 0 && Duration.ofNanos(System.nanoTime() - begun).compareTo(wait) >= 0) {
                    throw new UnitException("HYP-UNIT-008 " + unit + " still has calls or jobs after "
                            + Durations.text(wait) + ", by node " + busy + "; end them, or wait longer");
                } else if (idle == 0) {
                    progress.accept(new Progress(0, 0, "waiting for calls, by node " + busy));
                    Thread.sleep(PAUSE);
                }
            }
        });
    }

    private UnitChange change(String unit, UnaryOperator<UnitState> change, Preparation preparation)
            throws InterruptedException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Signed next = signing.apply(Json.write(change.apply(latest(UnitNames.nameOf(unit)))));
            preparation.run(next);
            Reply stored =
                    ask(workers.getFirst(), UnitFunctionsCalls.commit(next).within(Requests.QUESTION));
            if (stored.isRefusal()) {
                throw refusal(Map.of(workers.getFirst(), stored));
            } else if (!stored.text().equals(States.OVERTAKEN)) {
                return apply(next);
            }
            Thread.sleep(ThreadLocalRandom.current().nextLong(PAUSE.toMillis()));
        }
        throw new UnitException(
                "HYP-UNIT-008 others have changed " + unit + " " + ATTEMPTS + " times meanwhile; try again");
    }

    /// Finds the workers that take units. The first of them has the latest state.
    private UnitState latest(String name) throws InterruptedException {
        absent.clear();
        workers.clear();
        workers.addAll(requests.workers());
        if (workers.isEmpty()) {
            throw new UnitException("HYP-UNIT-003 no worker is connected; start one that has units.trusted-keys");
        }
        Map<NodeId, UnitState> states = new HashMap<>();
        agreeing(UnitFunctionsCalls.state(name).within(Requests.QUESTION))
                .forEach((node, reply) -> states.put(node, Json.read(reply.text(), UnitState.class)));
        workers.sort(Comparator.comparingLong(
                each -> -Objects.requireNonNull(states.get(each)).counter()));
        return Objects.requireNonNull(states.get(workers.getFirst()));
    }

    /// Asks all workers, and goes on without those that take no part.
    ///
    /// @throws UnitException if one refuses, or none is left
    private SortedMap<NodeId, Reply> agreeing(Call<Reply> call) throws InterruptedException {
        SortedMap<NodeId, Reply> replies = requests.ask(workers, call);
        Map<NodeId, Reply> refusals = new TreeMap<>();
        replies.forEach((node, reply) -> {
            if (Requests.isAbsence(reply)) {
                leaveOut(node, reply);
            } else if (reply.isRefusal()) {
                refusals.put(node, reply);
            }
        });
        if (!refusals.isEmpty() || workers.isEmpty()) {
            throw refusal(refusals.isEmpty() ? absent : refusals);
        }
        replies.keySet().retainAll(workers);
        return replies;
    }

    private void leaveOut(NodeId worker, Reply why) {
        workers.remove(worker);
        absent.put(worker, why);
    }

    private Reply ask(NodeId worker, Call<Reply> call) throws InterruptedException {
        return Requests.replyOf(requests.start(worker, call));
    }

    // ---- uploading

    private void upload(Signed next, String version, Bundle bundle) throws InterruptedException {
        int copies = 0;
        Map<NodeId, Reply> refusals = new TreeMap<>();
        for (NodeId worker : List.copyOf(workers)) {
            Reply reply = copies < COPIES ? uploadTo(worker, next, version, bundle) : Reply.OK;
            if (Requests.isAbsence(reply)) {
                leaveOut(worker, reply);
            } else if (reply.isRefusal()) {
                refusals.put(worker, reply);
            } else {
                copies++;
            }
        }
        if (copies < Math.clamp(workers.size(), 1, COPIES)) {
            throw refusal(refusals.isEmpty() ? absent : refusals);
        }
    }

    /// The worker first asks for the manifest, and then for the files that it lacks.
    Reply uploadTo(NodeId worker, Signed next, String version, Bundle bundle) throws InterruptedException {
        for (int round = 0; round < ATTEMPTS; round++) {
            Reply reply = ask(worker, UnitFunctionsCalls.propose(next, version).within(LOADING));
            if (reply.missing().isEmpty()) {
                return reply;
            }
            long total = reply.missing().stream().mapToLong(Blob::bytes).sum();
            boolean isShown = !reply.missing().equals(List.of(bundle.manifest()));
            AtomicLong done = new AtomicLong();
            for (Blob file : reply.missing()) {
                try {
                    Reply sent =
                            Requests.upload(call -> requests.start(worker, call), file, bundle.path(file), bytes -> {
                                if (isShown) {
                                    progress.accept(
                                            new Progress(done.addAndGet(bytes), total, "uploading to " + worker));
                                }
                            });
                    if (sent.isRefusal()) {
                        return sent;
                    }
                } catch (IOException e) {
                    throw Bundle.unreadable(bundle.path(file), e);
                }
            }
        }
        return Reply.refusing("HYP-UNIT-005 the worker loses the files as they arrive; look at its units.folder");
    }

    // ---- results

    private UnitChange apply(Signed stored) throws InterruptedException {
        List<NodeId> applied = new ArrayList<>();
        Map<NodeId, String> warnings = new TreeMap<>();
        absent.putAll(requests.ask(workers, UnitFunctionsCalls.apply(stored).within(Requests.QUESTION)));
        absent.forEach((node, reply) -> {
            if (!reply.isRefusal()) {
                applied.add(node);
            }
            warnings.put(node, reply.refusal() + reply.text());
        });
        if (warnings.containsValue("")) { // one folder is enough
            warnings.values().removeIf(text -> text.isEmpty() || text.equals(Requests.NO_FOLDER));
        }
        return new UnitChange(applied, withNodes(warnings));
    }

    private static UnitException refusal(Map<NodeId, Reply> replies) {
        Map<NodeId, String> texts = new TreeMap<>();
        replies.forEach((node, reply) -> texts.put(node, reply.refusal()));
        return new UnitException(String.join("\n", withNodes(texts).reversed()));
    }

    /// Gives each text once, in the order of the codes.
    static List<String> withNodes(Map<NodeId, String> texts) {
        Map<String, List<String>> nodes = new TreeMap<>();
        texts.forEach((node, text) ->
                nodes.computeIfAbsent(text, _ -> new ArrayList<>()).add(node.name()));
        return nodes.entrySet().stream()
                .map(each -> each.getKey() + " (on " + String.join(", ", each.getValue()) + ")")
                .toList();
    }
}
