package dev.hypha.units.internal;

import dev.hypha.Call;
import dev.hypha.Outcome;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.WireReader;
import dev.hypha.units.UnitException;
import java.nio.ByteBuffer;
import java.util.List;

/// The call that must succeed on this worker before a version becomes active.
record TrialCall(Requests requests, String version, CatalogueSet catalogues) {
    void run(String name) throws InterruptedException {
        List<FunctionDescriptor<?, ?>> plain = catalogues.functions().stream()
                .filter(each -> each.signature().startsWith("()"))
                .toList();
        FunctionDescriptor<?, ?> function = plain.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> refusal("it has no function '" + name + "' without parameters, but "
                        + plain.stream()
                                .map(FunctionDescriptor::name)
                                .sorted()
                                .limit(10)
                                .toList()));
        Outcome<?> outcome = requests.start(
                        requests.runtime().self().id(), callOf(function).in(version))
                .outcome();
        if (outcome instanceof Outcome.Failed<?> failed) {
            throw refusal(name + " has failed: " + failed.failure().message());
        } else if (outcome.equals(new Outcome.Success<>(false))) {
            throw refusal(name + " has returned false");
        }
    }

    private <A> Call<?> callOf(FunctionDescriptor<A, ?> function) {
        return Call.of(
                function,
                function.readArguments(new WireReader(
                        NodeBridge.of(requests.runtime()).calls().valuesOf(function), ByteBuffer.allocate(0))));
    }

    private UnitException refusal(String why) {
        return new UnitException("HYP-UNIT-006 " + version + " is not activated, because " + why);
    }
}
