package dev.hypha.processes.internal.node;

import dev.hypha.Failure;
import dev.hypha.ThrowableData;
import dev.hypha.core.internal.bridge.ChildSupply;
import dev.hypha.core.internal.children.ChildKind;
import dev.hypha.core.internal.children.KeptResource;
import dev.hypha.spi.MemorySizes;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.internal.NodeFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Starts and lends the children of a class that have one [ChildShape]. Thread safe.
final class SimilarChildren implements ChildKind<FunctionProcess> {
    final ProcessService service;
    final ClassChildren family;
    final FailedStarts failedStarts;

    private final ChildShape shape;
    private final List<KeptResource> keeps;
    private @Nullable ChildCommand command;

    /// A child that waits for its call to begin.
    record Reserved(FunctionProcess child) implements ChildSupply.Lease {
        @Override
        public Map<String, List<Integer>> units() {
            return child.units;
        }

        @Override
        public void cancel() {
            child.kind.service.pool.giveBack(child);
        }
    }

    SimilarChildren(ClassChildren family, ChildShape shape) {
        this.family = family;
        this.service = family.service;
        this.failedStarts = new FailedStarts(family.owner.name(), service.settings.retryTime());
        this.shape = shape;
        this.keeps = shape.kept().entrySet().stream()
                .map(each -> new KeptResource(each.getKey(), each.getValue(), (int)
                        Math.min(service.settings.node().resource(each.getKey()), Integer.MAX_VALUE)))
                .toList();
    }

    /// While starts fail, calls wait for a child that works or may yet start. Without one, they are refused.
    Optional<ChildSupply.Grant> lend(ChildSupply.Order order) {
        Optional<FunctionProcess> child = service.pool.lend(this, order::heldUnits);
        if (child.isPresent()) {
            return child.map(Reserved::new);
        }
        if (memoryBytes() > service.settings.budgetBytes()) { // the call would wait for ever
            return Optional.of(new ChildSupply.Refusal(
                    cannotStart("it takes " + MemorySizes.text(memoryBytes())
                            + ", and the node has " + MemorySizes.text(service.settings.budgetBytes())
                            + " for children; raise -D" + NeedResources.PROCESS_MEMORY),
                    false));
        }
        // In this order, because a child that worked ends the pause before it leaves the pool.
        return service.pool.has(this)
                ? Optional.empty()
                : failedStarts.pause().map(it -> new ChildSupply.Refusal(it.cause(), it.isAwaited()));
    }

    int prepare(ChildSupply.Order order, int wanted) {
        int allowed = failedStarts.allowed(wanted);
        int now = (int) Math.min(allowed, startingMax(order));
        return service.pool.prepare(this, now, order::heldUnits) + allowed - now;
    }

    /// A child that closes has no call, and so no place within `maxPerNode`. But it still has the port or the profile
    /// for which that limit may stand.
    private long startingMax(ChildSupply.Order order) {
        long most = Long.MAX_VALUE;
        for (var each : order.resources().entrySet()) {
            if (NeedResources.isLimit(each.getKey())) {
                most = Math.min(most, service.pool.roomBesideEnding(family::includes, each.getValue()));
            }
        }
        return most;
    }

    @Override
    public long memoryBytes() {
        return shape.memoryBytes();
    }

    @Override
    public int childrenMax() {
        return Math.min(family.owner.childrenMax(), service.settings.processors());
    }

    /// Without a declared limit, only the budget bounds the children of different sizes together.
    @Override
    public Object family() {
        return family.owner.childrenMax() == Integer.MAX_VALUE ? this : family;
    }

    @Override
    public List<KeptResource> keeps() {
        return keeps;
    }

    @Override
    public FunctionProcess start(Map<String, List<Integer>> units) throws IOException {
        try {
            return launch(units);
        } catch (IOException | UncheckedIOException e) {
            failedStarts.add(
                    cannotStart(e + "; it needs a folder that it can write, processes.folder, and room for a process"),
                    false);
            throw e;
        } catch (RuntimeException | Error e) {
            failedStarts.add(failureOf(e), false);
            throw e;
        }
    }

    private FunctionProcess launch(Map<String, List<Integer>> units) throws IOException {
        ChildSocket socket = new ChildSocket(family.description().code().values());
        @Nullable Path folder = null;
        try {
            folder = Files.createTempDirectory(service.folders.path(), "");
            return new FunctionProcess(
                    this, units, command().start(folder, socket.listenIn(folder), units), folder, socket);
        } catch (IOException | RuntimeException e) {
            socket.close();
            if (folder != null) {
                NodeFolder.deleteTree(folder);
            }
            throw e;
        }
    }

    /// Made once, so that all children get the same options whatever the program changes later.
    private synchronized ChildCommand command() {
        if (command == null) {
            command = new ChildCommand(family.owner, family.variables, shape);
        }
        return command;
    }

    Failure.Threw cannotStart(String why) {
        return failureOf(new IllegalStateException(
                "HYP-PROC-002 the process of " + family.owner.name() + " cannot start: " + why));
    }

    Failure.Threw failureOf(Throwable thrown) {
        return new Failure.Threw(
                ThrowableData.of(thrown), service.settings.node().id());
    }
}
