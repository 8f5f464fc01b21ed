package dev.hypha.wasm.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.codec.CatalogueSet;
import dev.hypha.core.TaskLog;
import dev.hypha.spi.Catalogue;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.WireReader;
import dev.hypha.spi.WireWriter;
import dev.hypha.units.UnitException;
import dev.hypha.units.spi.UnitCode;
import dev.hypha.units.spi.UnitFiles;
import dev.hypha.units.spi.UnitKind;
import dev.hypha.wasm.Metered;
import dev.hypha.wasm.WasmException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Units that consist of a WebAssembly module, and perhaps the files of a folder.
public final class WasmKind implements UnitKind {
    /// The name in deployments.
    public static final String NAME = "wasm";

    /// For [java.util.ServiceLoader].
    public WasmKind() {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void check(UnitFiles files, DistributedRuntime runtime) throws IOException {
        var _ = checked(files, WasmService.of(runtime));
    }

    private static CheckedModule checked(UnitFiles unit, WasmService service) throws IOException {
        try {
            Limits limits = Limits.of(unit.options());
            Path module = unit.files().getFirst().getValue();
            if (limits.memoryBytes() + limits.outputBytes() > service.memoryBytes) {
                throw ModuleCheck.refusal(
                        unit.version(),
                        "may use " + (limits.memoryBytes() + limits.outputBytes())
                                + " bytes of memory and output, and the" + " worker allows " + service.memoryBytes
                                + "; lower them, or raise wasm.memory-bytes");
            } else if (unit.files().size() > 1 && !limits.hasFolder()) {
                throw ModuleCheck.refusal(
                        unit.version(), "has several files; deploy one module, and others by --folder");
            }
            try (InputStream in = Files.newInputStream(module)) {
                synchronized (ModuleHeap.PARSING) {
                    ModuleHeap.require(unit.version(), Math.min(Files.size(module), ModuleCheck.BYTES_MAX), 0);
                    byte[] bytes = in.readNBytes(ModuleCheck.BYTES_MAX + 1);
                    if (bytes.length <= ModuleCheck.BYTES_MAX) {
                        ModuleHeap.require(
                                unit.version(),
                                bytes.length,
                                Outline.of(unit.version(), bytes).codeBytes());
                    }
                    return ModuleCheck.check(unit.version(), bytes, limits, service.hostFunctions);
                }
            }
        } catch (WasmException e) {
            throw new UnitException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public UnitCode load(UnitFiles files, DistributedRuntime runtime) throws IOException {
        WasmService service = WasmService.of(runtime);
        CheckedModule module = checked(files, service);
        Program program = new Program(
                module, files.settings(), files.files().subList(1, files.files().size()));
        List<FunctionDescriptor<?, ?>> exports = module.exports().stream()
                .<FunctionDescriptor<?, ?>>map(name -> new Export(module, name, program, service))
                .toList();
        return new Code(program, CatalogueSet.of(new Exports(exports, Map.of())));
    }

    private record Exports(List<FunctionDescriptor<?, ?>> functions, Map<String, Class<?>> wireTypes)
            implements Catalogue {}

    private record Code(Program program, CatalogueSet catalogues) implements UnitCode {
        @Override
        public Set<Long> idempotent() {
            return catalogues.functions().stream()
                    .filter(each -> each.traits().idempotent())
                    .map(FunctionDescriptor::id)
                    .collect(Collectors.toSet());
        }

        @Override
        public void close() {
            program.close();
        }
    }

    /// An export as its worker sees it.
    private static final class Export extends ExportDescriptor<Metered<byte[]>> {
        private final String export;
        private final Program program;
        private final WasmService service;

        Export(CheckedModule module, String export, Program program, WasmService service) {
            super(module.name(), export, module.limits().isIdempotent(export));
            this.export = export;
            this.program = program;
            this.service = service;
        }

        @Override
        public Object invoke(byte[] input, @Nullable Object receiver) throws InterruptedException {
            Metered<byte[]> output =
                    program.call(service.threads, export, input, (level, line) -> TaskLog.append(level, () -> line));
            service.fuel.add(output.fuel());
            return output;
        }

        @Override
        public void writeResult(@Nullable Metered<byte[]> result, WireWriter out) {
            out.writeBytes(Objects.requireNonNull(result).value());
            out.writeLong(result.fuel());
        }

        @Override
        public Metered<byte[]> readResult(WireReader in) {
            return readOutput(in);
        }
    }
}
