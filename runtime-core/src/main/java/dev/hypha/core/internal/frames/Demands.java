package dev.hypha.core.internal.frames;

import dev.hypha.Placement;
import dev.hypha.Taint;
import dev.hypha.Toleration;
import dev.hypha.spi.NeedResources;
import dev.hypha.spi.ProcessClass;
import dev.hypha.spi.WireException;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The part of a placement that the executing node needs: it grants its resources, and evicts calls because of
/// its taints.
///
/// @param resources the amounts of named resources that the call requires
/// @param rejecting whether the call is rejected, and not queued, if the resources are taken
/// @param tolerations the taints that it tolerates
/// @param ofTask whether the frame of a call with needs shows that a task has spawned it
public record Demands(Map<String, Long> resources, boolean rejecting, List<Toleration> tolerations, boolean ofTask) {
    /// No demands, as in most calls.
    public static final Demands NONE = new Demands(Map.of(), false, List.of());

    private static final int COUNT_MAX = 1024;
    private static final int EXISTS = 1;
    private static final int HAS_EFFECT = 1 << 1;
    private static final int HAS_TIME = 1 << 2;
    private static final int TOLERATION_FLAGS = EXISTS | HAS_EFFECT | HAS_TIME;

    public Demands {
        resources = Map.copyOf(resources);
        tolerations = List.copyOf(tolerations);
    }

    public Demands(Map<String, Long> resources, boolean rejecting, List<Toleration> tolerations) {
        this(resources, rejecting, tolerations, false);
    }

    /// Whether a placement has any demands.
    @SuppressWarnings("ReferenceEquality") // a shortcut for most calls
    static boolean has(Placement placement) {
        return placement != Placement.ANY
                && !(placement.rules().resources().isEmpty()
                        && placement.rules().tolerations().isEmpty());
    }

    public static Demands of(Placement placement) {
        return has(placement)
                ? new Demands(
                        placement.rules().resources(),
                        placement.rejecting(),
                        placement.rules().tolerations())
                : NONE;
    }

    /// These demands with at least what a child process takes. A caller with another jar may not know that.
    public Demands withChildOf(ProcessClass owner) {
        if (resources.getOrDefault(NeedResources.PROCESS_MEMORY, 0L) >= owner.memoryBytes()) {
            return this;
        }
        Map<String, Long> all = new TreeMap<>(resources);
        all.putIfAbsent(NeedResources.PROCESSORS, 1L);
        all.put(NeedResources.PROCESS_MEMORY, owner.memoryBytes());
        return new Demands(all, rejecting, tolerations, ofTask);
    }

    /// Writes resources and tolerations. [#rejecting] is one of the flags before them.
    void write(WireWriter out) {
        writeResources(resources, out);
        out.writeVarInt(tolerations.size());
        for (Toleration each : tolerations) {
            boolean exists = each.operator() == Toleration.Operator.EXISTS;
            out.writeByte((byte) ((exists ? EXISTS : 0)
                    | (each.effect().isPresent() ? HAS_EFFECT : 0)
                    | (each.lasting().isPresent() ? HAS_TIME : 0)));
            out.writeString(each.key());
            if (!exists) {
                out.writeString(each.value());
            }
            if (each.effect().isPresent()) {
                out.writeByte(FactsFrame.numberOf(each.effect().get()));
            }
            if (each.lasting().isPresent()) {
                out.writeLong(nanos(each.lasting().get()));
            }
        }
    }

    static void writeResources(Map<String, Long> resources, WireWriter out) {
        out.writeVarInt(resources.size());
        if (resources.isEmpty()) {
            return; // as in most calls that only carry a trace or a name
        }
        new TreeMap<>(resources).forEach((name, amount) -> {
            out.writeString(name);
            out.writeLong(amount);
        });
    }

    static Map<String, Long> readResources(WireReader in) {
        Map<String, Long> resources = new TreeMap<>();
        for (int left = count(in); left > 0; left--) {
            String name = in.readText();
            long amount = in.readLong();
            if (name.isEmpty() || amount < 1 || resources.put(name, amount) != null) {
                throw new WireException("HYP-WIRE-001 a demand of " + amount + " of '" + name + "'");
            }
        }
        return resources;
    }

    private static long nanos(Duration time) {
        try {
            return time.toNanos();
        } catch (ArithmeticException e) {
            return time.isNegative() ? 0 : Long.MAX_VALUE;
        }
    }

    /// @param flags those before the demands
    static Demands read(int flags, WireReader in) {
        Map<String, Long> resources = readResources(in);
        List<Toleration> tolerations = new ArrayList<>();
        for (int left = count(in); left > 0; left--) {
            tolerations.add(toleration(in));
        }
        if (resources.isEmpty() && tolerations.isEmpty()) {
            return NONE;
        }
        // Only a task passes on earlier callers.
        boolean ofTask =
                (flags & SpawnFrame.CALLERS) != 0 && resources.keySet().stream().anyMatch(NeedResources::isNeed);
        return new Demands(resources, (flags & SpawnFrame.REJECTING) != 0, tolerations, ofTask);
    }

    private static Toleration toleration(WireReader in) {
        int flags = in.readByte();
        if ((flags & ~TOLERATION_FLAGS) != 0) {
            throw new WireException("HYP-WIRE-001 unknown flags of a toleration: " + flags);
        }
        String key = in.readText();
        boolean exists = (flags & EXISTS) != 0;
        String value = exists ? "" : in.readText();
        Optional<Taint.Effect> effect =
                (flags & HAS_EFFECT) != 0 ? Optional.of(FactsFrame.effect(in.readByte())) : Optional.empty();
        Optional<Duration> lasting =
                (flags & HAS_TIME) != 0 ? Optional.of(Duration.ofNanos(in.readLong())) : Optional.empty();
        try {
            return new Toleration(
                    key, exists ? Toleration.Operator.EXISTS : Toleration.Operator.EQUAL, value, effect, lasting);
        } catch (IllegalArgumentException e) {
            throw new WireException("HYP-WIRE-001 " + e.getMessage(), e);
        }
    }

    private static int count(WireReader in) {
        int count = in.readVarInt();
        if (count < 0 || count > COUNT_MAX) {
            throw new WireException(
                    "HYP-WIRE-003 " + Integer.toUnsignedString(count) + " demands, at most " + COUNT_MAX + " are read");
        }
        return count;
    }
}
