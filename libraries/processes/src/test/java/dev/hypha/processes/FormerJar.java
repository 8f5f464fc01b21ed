package dev.hypha.processes;

import dev.hypha.Call;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;

/// A function without parameters as a caller knows it whose jar has no `@OwnProcess` yet, and who so sends no needs.
final class FormerJar extends FunctionDescriptor<Object, Long> {
    private FormerJar(FunctionDescriptor<?, Long> today) {
        super(today.id(), today.name(), today.signature(), today.traits());
    }

    static Call<Long> call(Call<Long> today) {
        return Call.of(new FormerJar(today.function()), today.arguments());
    }

    @Override
    public void writeArguments(Object arguments, WireWriter out) {}

    @Override
    public Long readResult(WireReader in) {
        return in.readLong();
    }

    @Override
    public Object readArguments(WireReader in) {
        throw new AssertionError("only for callers");
    }

    @Override
    public Object invoke(Object arguments, Object receiver) {
        throw new AssertionError("only for callers");
    }

    @Override
    public void writeResult(Long result, WireWriter out) {
        throw new AssertionError("only for callers");
    }
}
