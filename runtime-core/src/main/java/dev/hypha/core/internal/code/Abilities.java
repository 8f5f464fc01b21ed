package dev.hypha.core.internal.code;

import dev.hypha.Failure;
import dev.hypha.core.internal.frames.FunctionsFrame;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.transport.Features;
import dev.hypha.transport.Hello;
import dev.hypha.transport.PeerInfo;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What is known about the functions that a node can run: its own report, and the calls that it has refused. If
/// nothing is known about a function, the node counts as able to run it: a wrong guess costs only one round trip, and
/// the refusal is remembered.
public final class Abilities {
    /// The abilities of a node that has not reported any yet.
    public static final Abilities UNKNOWN = new Abilities(null, Map.of(), true);

    /// A reason why a node cannot run a function.
    public enum Lack {
        /// The node does not have the function.
        FUNCTION("HYP-CALL-008"),
        /// The node has no object on which the function runs.
        OBJECT("HYP-CALL-010");

        private final String code;

        Lack(String code) {
            this.code = code;
        }

        public String code() {
            return code;
        }

        /// Finds out from a refusal what the node lacks.
        ///
        /// @return null if the node refused the call for another reason
        public static @Nullable Lack of(Failure refusal) {
            for (Lack each : values()) {
                if (!refusal.mayHaveRun() && refusal.code().equals(each.code)) {
                    return each;
                }
            }
            return null;
        }

        /// Describes what is missing, to follow "has" or "have" in a message about nodes.
        public String of(FunctionDescriptor<?, ?> function) {
            @Nullable Class<?> type = function.receiverType();
            return this == FUNCTION || type == null
                    ? "no function " + function + " (" + Long.toHexString(function.id()) + ")"
                    : "no object bound for " + type.getName();
        }
    }

    /// The ids of all functions of the node; null if it has not reported them.
    private final @Nullable Set<Long> functions;

    private final Map<Long, Lack> lacks;
    private final boolean complete;

    private Abilities(@Nullable Set<Long> functions, Map<Long, Lack> lacks, boolean complete) {
        this.functions = functions == null ? null : Set.copyOf(functions);
        this.lacks = Map.copyOf(lacks);
        this.complete = complete && lacks.isEmpty();
    }

    /// The abilities of a node with some functions, for some of which it has no object.
    public static Abilities of(Set<Long> functions, Set<Long> unbound) {
        return new Abilities(
                functions, unbound.stream().collect(Collectors.toMap(each -> each, _ -> Lack.OBJECT)), true);
    }

    /// The abilities of another node that has the same functions, and has not reported a missing object.
    public Abilities ofTwin() {
        return new Abilities(functions, Map.of(), true);
    }

    /// Whether the node can run all functions of the node that asks. If so, functions need not be checked one by
    /// one.
    public boolean isComplete() {
        return complete;
    }

    /// Returns what the node lacks for a function.
    ///
    /// @return null if nothing is known to be missing
    @Nullable
    public Lack lacking(long function) {
        @Nullable Lack known = lacks.get(function);
        return known != null || functions == null || functions.contains(function) ? known : Lack.FUNCTION;
    }

    /// Returns the abilities of the same node after it has refused a call.
    public Abilities without(long function, Lack what) {
        Map<Long, Lack> more = new HashMap<>(lacks);
        more.put(function, what);
        return new Abilities(functions, more, false);
    }

    /// Returns the frame that reports these functions to a caller. Empty if the caller knows them from the
    /// handshakes or cannot read the frame, or if there are too many functions for one frame.
    ///
    /// @param self the handshake of the callee
    public Optional<FunctionsFrame> unexpectedBy(PeerInfo caller, Hello self) {
        if ((caller.features() & Features.OFFERS) == 0
                || functions == null
                || functions.size() > FunctionsFrame.COUNT_MAX
                || (lacks.isEmpty() && caller.hello().catalogueFingerprint() == self.catalogueFingerprint())) {
            return Optional.empty();
        }
        return Optional.of(new FunctionsFrame(
                functions.stream()
                        .filter(each -> !lacks.containsKey(each))
                        .sorted()
                        .toList(),
                functions.stream().filter(lacks::containsKey).sorted().toList()));
    }

    /// Converts the report of a callee.
    ///
    /// @param asking the abilities of the node that received the report
    public static Abilities of(FunctionsFrame sent, Abilities asking) {
        Set<Long> all = new HashSet<>(sent.ready());
        all.addAll(sent.unbound());
        boolean complete = asking.functions == null || all.containsAll(asking.functions);
        return new Abilities(
                all,
                sent.unbound().stream().distinct().collect(Collectors.toMap(each -> each, _ -> Lack.OBJECT)),
                complete);
    }
}
