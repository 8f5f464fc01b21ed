package dev.hypha.bench.code;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.bench.support.Figures;
import dev.hypha.bench.support.InTurns;
import dev.hypha.bench.support.Size;
import dev.hypha.wasm.HostFunctions;
import dev.hypha.wasm.LocalModule;
import dev.hypha.wasm.WasmOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import run.endive.compiler.MachineFactoryCompiler;
import run.endive.runtime.ByteArrayMemory;
import run.endive.runtime.HostFunction;
import run.endive.runtime.ImportValues;
import run.endive.runtime.Instance;
import run.endive.wasm.Parser;
import run.endive.wasm.WasmModule;
import run.endive.wasm.types.FunctionImport;

/// Measures guests within one JVM, against bare compiled Endive whose imports do nothing.
final class GuestSpeed {
    private GuestSpeed() {}

    static byte[] words() throws IOException {
        try (InputStream in = Objects.requireNonNull(GuestSpeed.class.getResourceAsStream("/words-c.wasm"))) {
            return in.readAllBytes();
        }
    }

    static void run() throws Exception {
        Supplier<Instance> bare = bare(Parser.parse(words()));
        Instance kept = bare.get();
        try (LocalModule reused = load(WasmOptions.DEFAULT.reusable());
                LocalModule fresh = load(WasmOptions.DEFAULT);
                LocalModule metered = load(WasmOptions.DEFAULT.metered(10_000_000_000L))) {
            InTurns.compare(
                    "a sieve; bare Endive",
                    1,
                    () -> check(reused, "primes", "78498"),
                    () -> kept.export("primes").apply());
            InTurns.compare(
                    "a call on a new instance; bare Endive",
                    1,
                    () -> check(fresh, "count", "0"),
                    () -> bare.get().export("count").apply());
            // The sieve has a fixed size, and takes the interpreter half a minute without the optimizing compiler.
            if (Size.isTiny()) {
                InTurns.measure("a metered call", () -> check(metered, "count", "0"));
            } else {
                InTurns.measure("a metered sieve", () -> check(metered, "primes", "78498"));
            }
        }
    }

    private static LocalModule load(WasmOptions options) throws IOException {
        return LocalModule.load("words", words(), options, Map.of(), HostFunctions.NONE);
    }

    private static void check(LocalModule module, String export, String expected) throws InterruptedException {
        Figures.check(
                export,
                expected,
                new String(module.call(export, new byte[0], (_, _) -> {}).value(), UTF_8));
    }

    private static Supplier<Instance> bare(WasmModule module) {
        var compiled = MachineFactoryCompiler.compile(module);
        ImportValues.Builder imports = ImportValues.builder();
        module.importSection().stream().forEach(each -> {
            var type = module.typeSection().getType(((FunctionImport) each).typeIndex());
            imports.addFunction(new HostFunction(
                    each.module(),
                    each.name(),
                    type,
                    (_, _) -> new long[type.returns().size()]));
        });
        ImportValues values = imports.build();
        return () -> Instance.builder(module)
                .withImportValues(values)
                .withMemoryFactory(ByteArrayMemory::new)
                .withMachineFactory(compiled)
                .build();
    }

    /// A module whose functions have a thousand bytes each. It exports the first as `run`.
    static byte[] largeModule(int functions) {
        // One local, 142 times "local = local + 1", and the result 0.
        byte[] body = HexFormat.of().parseHex("01017f" + "200041016a2100".repeat(142) + "41000b");
        ByteArrayOutputStream types = new ByteArrayOutputStream();
        ByteArrayOutputStream code = new ByteArrayOutputStream();
        writeNumber(functions, types);
        writeNumber(functions, code);
        for (int i = 0; i < functions; i++) {
            types.write(0);
            writeSized(body, code);
        }
        ByteArrayOutputStream module = new ByteArrayOutputStream();
        module.writeBytes(HexFormat.of().parseHex("0061736d01000000" + "0105016000017f" + "03"));
        writeSized(types.toByteArray(), module);
        module.writeBytes(HexFormat.of().parseHex("0707010372756e0000" + "0a"));
        writeSized(code.toByteArray(), module);
        return module.toByteArray();
    }

    private static void writeSized(byte[] bytes, ByteArrayOutputStream out) {
        writeNumber(bytes.length, out);
        out.writeBytes(bytes);
    }

    private static void writeNumber(int number, ByteArrayOutputStream out) {
        int rest = number;
        for (; rest > 0x7f; rest >>= 7) {
            out.write(rest | 0x80);
        }
        out.write(rest);
    }
}
