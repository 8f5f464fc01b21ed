package dev.hypha.core.internal.code;

import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.core.internal.callee.CallRefusedException;
import dev.hypha.core.internal.hosting.FunctionInterceptor;
import dev.hypha.core.internal.scheduling.FunctionProfile;
import dev.hypha.core.internal.support.FunctionNames;
import dev.hypha.security.Permission;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.ProcessFunction;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.internal.DeclaredFunction;
import dev.hypha.spi.internal.Libraries;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.spi.internal.RuntimeLibrary;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The functions of a node by id, each with the object on which it runs. The table uses open addressing over arrays,
/// so that ids are not boxed.
public final class BoundFunctions {
    private static final Logger LOG = NodeLog.of(BoundFunctions.class);

    private final @Nullable Entry[] entries;
    private final NodeId node;
    private final int size;
    private final long slowNanos;
    private final Libraries libraries;
    private final Abilities abilities;
    private final @Nullable FunctionInterceptor interceptor;

    /// The functions of the class path.
    public BoundFunctions(
            NodeId node,
            Collection<FunctionDescriptor<?, ?>> functions,
            Map<Class<?>, Object> bindings,
            long slowNanos) {
        this(node, functions, bindings, slowNanos, Libraries.find(), false);
    }

    /// The functions of a unit on the same node. No library declares anything about them.
    public BoundFunctions ofUnit(Collection<FunctionDescriptor<?, ?>> functions, Map<Class<?>, Object> bindings) {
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
        this.abilities = Abilities.of(ids(_ -> true), ids(Entry::isUnbound));
        this.interceptor = (FunctionInterceptor) bindings.get(FunctionInterceptor.class);
        bindings.keySet().forEach(type -> warnIfInOwnProcess(type.getName(), functions));
    }

    private static void warnIfInOwnProcess(String bound, Collection<FunctionDescriptor<?, ?>> functions) {
        if (functions.stream()
                .anyMatch(each -> each instanceof ProcessFunction<?, ?> function
                        && function.owner().name().equals(bound))) {
            LOG.warn(
                    "HYP-PROC-003 the object that is bound for {} is not used: with @OwnProcess, each child makes its own. Pass what it needs as settings, which its constructor can take",
                    bound);
        }
    }

    @Nullable
    public FunctionInterceptor interceptor() {
        return interceptor;
    }

    /// The abilities of the node.
    public Abilities abilities() {
        return abilities;
    }

    private Set<Long> ids(Predicate<Entry> which) {
        return all().stream().filter(which).map(each -> each.id).collect(Collectors.toSet());
    }

    @Nullable
    public Entry get(long id) {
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
    public Object receiverOf(FunctionDescriptor<?, ?> function) {
        if (function.receiverType() == null) {
            return null;
        }
        @Nullable Entry entry = get(function.id());
        if (entry == null || entry.receiver == null) {
            throw new CallRefusedException(entry == null ? unknown(function.id()) : entry.unbound(node));
        }
        return entry.receiver;
    }

    public List<Entry> all() {
        return Stream.of(entries)
                .<Entry>mapMulti((entry, found) -> {
                    if (entry != null) {
                        found.accept(entry);
                    }
                })
                .toList();
    }

    /// Whether operators' lists show a function and its calls. The node need not have the function.
    public boolean isListed(String function) {
        return libraries.isListed(function);
    }

    /// The number of functions. They are numbered from 0.
    public int size() {
        return size;
    }

    private int slot(long id) {
        return (int) (id ^ (id >>> 32)) & (entries.length - 1);
    }

    public Failure unknown(long id) {
        return new Failure.Incompatible(
                "HYP-CALL-008",
                "node " + node + " has no function " + Long.toHexString(id)
                        + (size == 0
                                ? "; it has no functions at all: is the annotation processor run, are the function's classes on its class path, and does module-info.java, if there is one, say 'provides dev.hypha.spi.Catalogue with ...Catalogue'?"
                                : "; is the same version of the function's jar on its class path?"),
                false);
    }

    /// One function on one node.
    public static final class Entry {
        private static final int OF_UNIT = -1;

        private final long id;
        private final FunctionDescriptor<?, ?> descriptor;
        private final int number;
        private final Permission permission;
        private final boolean needsSlot;
        private final boolean operation;
        private final boolean admitsReaders;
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
            this.admitsReaders = declared.admitsReaders();
            this.operation = RuntimeLibrary.isOperation(declared);
            this.profile = new FunctionProfile(
                    descriptor.name(),
                    !needsSlot || FunctionNames.isInternal(descriptor.name()),
                    descriptor.declaredOptions().hasPooledThreads());
            this.receiver = receiver;
            this.slowNanos = slowNanos;
            this.inline = descriptor.traits().nonBlocking()
                    && !descriptor.traits().awaited()
                    && descriptor.traits().argumentsPlain();
        }

        public FunctionDescriptor<?, ?> descriptor() {
            return descriptor;
        }

        /// The index of the function in tables of this node's functions.
        public int number() {
            return number;
        }

        /// Whether it belongs to a unit, and so has no number.
        public boolean isOfUnit() {
            return number == OF_UNIT;
        }

        /// The permission that a caller needs for this function.
        public Permission permission() {
            return permission;
        }

        /// See [DeclaredFunction#admitsReaders].
        public boolean admitsReaders() {
            return admitsReaders;
        }

        /// Whether it is one of the runtime's own functions, with which operators inspect or control a node.
        public boolean isOperation() {
            return operation;
        }

        public FunctionProfile profile() {
            return profile;
        }

        /// Whether its calls count towards the node's concurrency.
        public boolean needsSlot() {
            return needsSlot;
        }

        @Nullable
        Object receiver() {
            return receiver;
        }

        public boolean isUnbound() {
            return receiver == null && descriptor.receiverType() != null;
        }

        public Failure unbound(NodeId node) {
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
        public boolean runsInline() {
            return inline;
        }

        /// Whether the codec has the code for all its values. The first call of this method starts generating it.
        public boolean isPrepared(ValueCodec codec) {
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
        public void ranInline(long nanos, Optional<String> call) {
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
