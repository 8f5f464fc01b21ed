package dev.hypha.core;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.core.internal.hosting.FunctionInterceptor;
import dev.hypha.core.internal.scheduling.FunctionProfile;
import dev.hypha.security.Permission;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.internal.DeclaredFunction;
import dev.hypha.spi.internal.Libraries;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.spi.internal.RuntimeLibrary;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The functions of a node by id, each with the object on which it runs. The table uses open addressing over arrays,
/// so that ids are not boxed.
final class BoundFunctions {
    private static final Logger LOG = NodeLog.of(BoundFunctions.class);

    private final @Nullable Entry[] entries;
    private final NodeId node;
    private final int size;
    private final long slowNanos;
    private final Libraries libraries;
    private final Abilities abilities;
    private final @Nullable FunctionInterceptor interceptor;

    /// The functions of the class path.
    BoundFunctions(
            NodeId node,
            Collection<FunctionDescriptor<?, ?>> functions,
            Map<Class<?>, Object> bindings,
            long slowNanos) {
        this(node, functions, bindings, slowNanos, Libraries.find(), false);
    }

    /// The functions of a unit on the same node. No library declares anything about them.
    BoundFunctions ofUnit(Collection<FunctionDescriptor<?, ?>> functions, Map<Class<?>, Object> bindings) {
        return new BoundFunctions(node, functions, bindings, slowNanos, libraries, true);
    }

    private BoundFunctions(
            NodeId node,
            Collection<FunctionDescriptor<?, ?>> functions,
            Map<Class<?>, Object> bindings,
            long slowNanos,
            Libraries libraries,
            boolean isUnit) {
        this.node = node;
        this.libraries = libraries;
        this.slowNanos = slowNanos;
        this.size = functions.size();
        this.entries = new @Nullable Entry[Integer.highestOneBit(Math.max(8, functions.size() * 4))];
        int number = 0;
        for (FunctionDescriptor<?, ?> function : functions) {
            @Nullable Class<?> receiverType = function.receiverType();
            @Nullable Object receiver = receiverType == null ? null : bindings.get(receiverType);
            int slot = slot(function.id());
            while (entries[slot] != null) {
                slot = (slot + 1) & (entries.length - 1);
            }
            entries[slot] = isUnit
                    ? new Entry(function, DeclaredFunction.named(function.name()), Entry.OF_UNIT, receiver, slowNanos)
                    : new Entry(function, libraries.function(function.name()), number++, receiver, slowNanos);
        }
        this.abilities = Abilities.of(all());
        this.interceptor = (FunctionInterceptor) bindings.get(FunctionInterceptor.class);
    }

    @Nullable
    FunctionInterceptor interceptor() {
        return interceptor;
    }

    /// The abilities of the node.
    Abilities abilities() {
        return abilities;
    }

    @Nullable
    Entry get(long id) {
        for (int slot = slot(id); ; slot = (slot + 1) & (entries.length - 1)) {
            @Nullable Entry entry = entries[slot];
            if (entry == null || entry.id == id) {
                return entry;
            }
        }
    }

    /// Returns the object that a function runs on, or null for a static one.
    ///
    /// @throws CallRefusedException if no object is bound
    @Nullable
    Object receiverOf(FunctionDescriptor<?, ?> function) {
        if (function.receiverType() == null) {
            return null;
        }
        @Nullable Entry entry = get(function.id());
        if (entry == null || entry.receiver == null) {
            throw new CallRefusedException(entry == null ? unknown(function.id()) : entry.unbound(node));
        }
        return entry.receiver;
    }

    List<Entry> all() {
        return Stream.of(entries)
                .<Entry>mapMulti((entry, found) -> {
                    if (entry != null) {
                        found.accept(entry);
                    }
                })
                .toList();
    }

    /// Whether operators' lists show a function and its calls. The node need not have the function.
    boolean isListed(String function) {
        return libraries.isListed(function);
    }

    /// The number of functions. They are numbered from 0.
    int size() {
        return size;
    }

    private int slot(long id) {
        return (int) (id ^ (id >>> 32)) & (entries.length - 1);
    }

    Failure unknown(long id) {
        return new Failure.Incompatible(
                "HYP-CALL-008",
                "node " + node + " has no function " + Long.toHexString(id)
                        + (size == 0
                                ? "; it has no functions at all: is the annotation processor run, are the function's classes on its class path, and does module-info.java, if there is one, say 'provides dev.hypha.spi.Catalogue with ...Catalogue'?"
                                : "; is the same version of the function's jar on its class path?"),
                false);
    }

    /// One function on one node.
    static final class Entry {
        private static final int OF_UNIT = -1;

        private final long id;
        private final FunctionDescriptor<?, ?> descriptor;
        private final int number;
        private final Permission permission;
        private final boolean needsSlot;
        private final boolean operation;
        private final FunctionProfile profile;
        private final @Nullable Object receiver;
        private final long slowNanos;
        private volatile boolean inline;
        private volatile @Nullable Future<?> preparation;
        private final SlowRuns slowRuns = new SlowRuns();

        private Entry(
                FunctionDescriptor<?, ?> descriptor,
                DeclaredFunction declared,
                int number,
                @Nullable Object receiver,
                long slowNanos) {
            this.id = descriptor.id();
            this.descriptor = descriptor;
            this.number = number;
            this.permission = Permission.valueOf(declared.permission().name());
            this.needsSlot = declared.needsSlot();
            this.operation = RuntimeLibrary.isOperation(declared);
            this.profile = new FunctionProfile(!needsSlot || FunctionInfo.isInternal(descriptor.name()));
            this.receiver = receiver;
            this.slowNanos = slowNanos;
            this.inline = descriptor.traits().nonBlocking()
                    && !descriptor.traits().awaited()
                    && descriptor.traits().argumentsPlain();
        }

        FunctionDescriptor<?, ?> descriptor() {
            return descriptor;
        }

        /// The index of the function in tables of this node's functions.
        int number() {
            return number;
        }

        /// Whether it belongs to a unit, and so has no number.
        boolean isOfUnit() {
            return number == OF_UNIT;
        }

        /// The permission that a caller needs for this function.
        Permission permission() {
            return permission;
        }

        /// Whether it is one of the runtime's own functions, with which operators inspect or control a node.
        boolean isOperation() {
            return operation;
        }

        FunctionProfile profile() {
            return profile;
        }

        /// Whether its calls count towards the node's concurrency.
        boolean needsSlot() {
            return needsSlot;
        }

        @Nullable
        Object receiver() {
            return receiver;
        }

        FunctionInfo info(FunctionLoad load) {
            return new FunctionInfo(
                    descriptor.name(),
                    HexFormat.of().toHexDigits(id),
                    new FunctionInfo.Traits(
                            !isUnbound(),
                            descriptor.traits().idempotent(),
                            descriptor.traits().nonBlocking(),
                            descriptor.checkpointType() != null),
                    load);
        }

        boolean isUnbound() {
            return receiver == null && descriptor.receiverType() != null;
        }

        Failure unbound(NodeId node) {
            @Nullable Class<?> type = descriptor.receiverType();
            String name = type == null ? "?" : type.getName();
            return new Failure.Incompatible(
                    "HYP-CALL-010",
                    "node " + node + " has no object bound for " + name + "; start it with builder.bind("
                            + (type == null ? "?" : type.getSimpleName())
                            + ".class, object) or a NodeSetup that binds one, or place the call on a node that has one",
                    false);
        }

        /// Whether the function may run on the event loop.
        boolean runsInline() {
            return inline;
        }

        /// Whether the codec has the code for all its values. The first call of this method starts generating it.
        boolean isPrepared(ValueCodec codec) {
            @Nullable Future<?> begun = preparation;
            if (begun == null) { // two event loops may both begin, which does no harm
                begun = InlineValues.prepare(descriptor, codec);
                preparation = begun;
            }
            return begun.isDone();
        }

        /// Protects the event loop: if a function is slow several times, it runs on virtual threads from
        /// then on.
        ///
        /// @param call the name that the caller gave to this call
        void ranInline(long nanos, Optional<String> call) {
            if (nanos > slowNanos) {
                ranSlow(nanos, System.nanoTime(), call);
            }
        }

        private synchronized void ranSlow(long nanos, long now, Optional<String> call) {
            if (slowRuns.add(nanos, now) && inline) {
                inline = false;
                LOG.warn(
                        "{}{} is declared nonBlocking but took {} ms, and held event loops for {} ms in {} runs within {} s;"
                                + " it runs on virtual threads from now on. Make it quicker, or drop nonBlocking = true",
                        descriptor.name(),
                        call.map(name -> " [" + name + "]").orElse(""),
                        TimeUnit.NANOSECONDS.toMillis(nanos),
                        slowRuns.heldMillis(),
                        slowRuns.runs(),
                        TimeUnit.NANOSECONDS.toSeconds(SlowRuns.WINDOW_NANOS));
            }
        }
    }
}
