package dev.hypha.simulation.rewriting;

import static dev.hypha.simulation.rewriting.Originals.describe;

import dev.hypha.simulation.standins.Buffers;
import dev.hypha.simulation.standins.Chance;
import dev.hypha.simulation.standins.Clocks;
import dev.hypha.simulation.standins.Disks;
import dev.hypha.simulation.standins.Log;
import dev.hypha.simulation.standins.Machine;
import dev.hypha.simulation.standins.Maps;
import dev.hypha.simulation.standins.Monitors;
import dev.hypha.simulation.standins.PoolExecutor;
import dev.hypha.simulation.standins.Replaces;
import dev.hypha.simulation.standins.SerialExecutor;
import dev.hypha.simulation.standins.Threads;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;

/// The methods and classes that have stand-ins.
final class Redirects {
    private static final List<Class<?>> STAND_INS = List.of(
            Buffers.class,
            Chance.class,
            Clocks.class,
            Disks.class,
            Log.class,
            Machine.class,
            Maps.class,
            Monitors.class,
            Threads.class);

    /// The order of a hash table would depend on the addresses of keys such as enums, lambdas and threads.
    private static final Map<ClassDesc, ClassDesc> SUBCLASSES = Map.of(
            describe(HashMap.class), describe(LinkedHashMap.class),
            describe(HashSet.class), describe(LinkedHashSet.class),
            describe(ScheduledThreadPoolExecutor.class), describe(SerialExecutor.class),
            describe(ThreadPoolExecutor.class), describe(PoolExecutor.class));

    private final Originals originals;
    private final Map<String, List<Redirect>> byName = new HashMap<>();

    private record Redirect(String owner, MethodTypeDesc type, DirectMethodHandleDesc standIn) {}

    Redirects(Originals originals) {
        this.originals = originals;
        STAND_INS.forEach(this::addAll);
    }

    void addAll(Class<?> standIns) {
        for (Method each : standIns.getDeclaredMethods()) {
            Replaces replaces = each.getAnnotation(Replaces.class);
            if (replaces != null) {
                add(replaces.value(), each);
            }
        }
    }

    private void add(Class<?> owner, Method standIn) {
        String name = standIn.getName();
        for (Method each : owner.getMethods()) {
            if (each.getName().equals(name) && staticType(owner, each).equals(type(standIn))) {
                DirectMethodHandleDesc target = MethodHandleDesc.ofMethod(
                        DirectMethodHandleDesc.Kind.STATIC, describe(standIn.getDeclaringClass()), name, type(standIn));
                byName.computeIfAbsent(name, _ -> new ArrayList<>())
                        .add(new Redirect(owner.getName().replace('.', '/'), type(each), target));
                return;
            }
        }
        throw new IllegalStateException(
                standIn + " replaces no method of " + owner.getName() + "; give it that method's name and types");
    }

    private static MethodTypeDesc staticType(Class<?> owner, Method method) {
        return Modifier.isStatic(method.getModifiers())
                ? type(method)
                : type(method).insertParameterTypes(0, describe(owner));
    }

    private static MethodTypeDesc type(Method method) {
        return MethodTypeDesc.of(
                describe(method.getReturnType()),
                Arrays.stream(method.getParameterTypes())
                        .map(Originals::describe)
                        .toList());
    }

    Optional<DirectMethodHandleDesc> ofMethod(ClassDesc owner, String name, MethodTypeDesc type) {
        String descriptor = owner.descriptorString();
        for (Redirect each : byName.getOrDefault(name, List.of())) {
            if (each.type.equals(type)
                    && originals.isSubtype(descriptor.substring(1, descriptor.length() - 1), each.owner)) {
                return Optional.of(each.standIn);
            }
        }
        return Optional.empty();
    }

    static ClassDesc ofClass(ClassDesc type) {
        return SUBCLASSES.getOrDefault(type, type);
    }
}
