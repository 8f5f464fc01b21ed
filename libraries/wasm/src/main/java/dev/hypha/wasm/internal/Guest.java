package dev.hypha.wasm.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.wasm.Metered;
import dev.hypha.wasm.WasmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import run.endive.runtime.ByteArrayMemory;
import run.endive.runtime.ImportValues;
import run.endive.runtime.Instance;
import run.endive.runtime.Memory;
import run.endive.runtime.TableInstance;
import run.endive.wasi.WasiExitException;
import run.endive.wasm.types.Export;
import run.endive.wasm.types.ExportSection;
import run.endive.wasm.types.ExternalType;
import run.endive.wasm.types.MemoryLimits;
import run.endive.wasm.types.Table;
import run.endive.wasm.types.TableLimits;

/// One instance of a module. For one thread at a time.
final class Guest {
    private static final int TEXT_CHARS_MAX = 2000;
    private static final int FRAMES_MAX = 8;
    private static final Pattern COMPILED_FRAME = Pattern.compile("func_(\\d{1,9})");

    final Program program;
    final Meter meter;
    final ExtismHost extism;

    private final CheckedModule checked;
    private final List<Integer> interpretedFrames = new ArrayList<>();
    private @Nullable Instance instance;
    private @Nullable WasiHost wasi;
    private BiConsumer<String, String> log = (_, _) -> {};
    private boolean sound = true;
    private StandardStreams streams = new StandardStreams(false, new byte[0], 0);

    /// Ends a call from within the host.
    static final class Stop extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final String code;

        /// @param what follows the name of the export
        Stop(String code, String what) {
            super(what);
            this.code = code;
        }

        static Stop atLimit(String what) {
            return new Stop("HYP-WASM-004", what);
        }

        static Stop trap(String what) {
            return new Stop("HYP-WASM-003", what);
        }
    }

    Guest(Program program) {
        this.program = program;
        this.checked = program.checked;
        this.meter = new Meter(checked.limits().fuel());
        this.extism = new ExtismHost(checked.limits().outputBytes());
    }

    /// Whether another call may use it. After a trap its memory may be in any state.
    boolean isSound() {
        return sound;
    }

    Metered<byte[]> call(String export, byte[] input, BiConsumer<String, String> lines) {
        log = lines;
        sound = false;
        long code;
        extism.begin(input);
        streams = new StandardStreams(isCommand(export), input, checked.limits().outputBytes());
        try {
            long @Nullable [] results = started(export).export(export).apply();
            code = results == null || results.length == 0 ? 0 : (int) results[0];
            sound = true;
        } catch (WasiExitException e) {
            code = e.exitCode();
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError e) {
            Optional.ofNullable(wasi).ifPresent(WasiHost::flush);
            throw failure(export, e);
        } finally {
            if (wasi != null) {
                wasi.flush();
            }
            log = (_, _) -> {};
        }
        Optional<String> error = extism.error();
        byte[] output = streams.resultOr(extism.end());
        if (code != 0 || error.isPresent()) {
            String reason = error.or(this::printedErrors).orElse("it gives no reason");
            throw new WasmException(
                    "HYP-WASM-002 " + export + " of " + checked.name() + " has failed with the code " + code
                            + fuelText() + ": " + reason,
                    usedFuel(),
                    Optional.of(reason));
        }
        return new Metered<>(output, meter.used());
    }

    /// A program for WASI that knows nothing of Extism.
    private boolean isCommand(String export) {
        return export.equals(Instance.START_FUNCTION_NAME)
                && !checked.limits().fixedHost()
                && checked.module().importSection().stream()
                        .allMatch(each -> each.module().equals(WasiHost.MODULE));
    }

    private Optional<String> printedErrors() {
        return streams.errors().filter(_ -> !checked.limits().fixedHost());
    }

    StandardStreams streams() {
        return streams;
    }

    /// Creates the instance within the first call, so that its start function has the limits of that call.
    private Instance started(String export) {
        if (instance != null) {
            return instance;
        }
        int tables = checked.module().tableSection().tableCount();
        Instance.Builder builder = Instance.builder(checked.module())
                .withInitialize(false)
                .withImportValues(ImportValues.builder()
                        .withFunctions(checked.imports().stream()
                                .map(each -> each.apply(this))
                                .toList())
                        .build())
                .withMemoryFactory(wanted -> new ByteArrayMemory(new MemoryLimits(
                        wanted.initialPages(),
                        Math.min(wanted.maximumPages(), checked.limits().pages()))))
                // A copy also because Endive writes the growth of a table into the module, which all instances share.
                .withTableFactory((table, initial) -> new TableInstance(
                        new Table(
                                table.elementType(),
                                new TableLimits(
                                        table.limits().min(),
                                        Math.min(table.limits().max(), Limits.TABLE_ENTRIES / tables)),
                                table.initialize()),
                        initial))
                .withMachineFactory(program.compiled.orElse(it -> new Interpreter(it, meter, interpretedFrames)));
        Instance made = (checked.limits().isMetered() ? builder.withUnsafeExecutionListener(meter) : builder).build();
        instance = made;
        made.initialize(false);
        if (!export.equals(Instance.START_FUNCTION_NAME)) { // that one starts the runtime of its language itself
            startRuntime(made);
        }
        return made;
    }

    private void startRuntime(Instance made) {
        if (exports("hs_init")) {
            if (exports("_initialize")) {
                made.export("_initialize").apply();
            }
            made.export("hs_init").apply(0, 0);
        } else {
            Stream.of("_initialize", "__wasm_call_ctors")
                    .filter(this::exports)
                    .findFirst()
                    .ifPresent(name -> made.export(name).apply());
        }
    }

    private boolean exports(String name) {
        return exportsOfFunctions().anyMatch(each -> each.name().equals(name));
    }

    private Stream<Export> exportsOfFunctions() {
        ExportSection all = checked.module().exportSection();
        return IntStream.range(0, all.exportCount())
                .mapToObj(all::getExport)
                .filter(each -> each.exportType() == ExternalType.FUNCTION);
    }

    // ---- for the host

    long @Nullable [] answer(HostCall function, long[] arguments) {
        meter.pay(Meter.HOST_CALL);
        return function.answer(this, arguments);
    }

    Instance instance() {
        return Objects.requireNonNull(instance);
    }

    WasiHost wasi() {
        if (wasi == null) {
            wasi = new WasiHost(this);
        }
        return wasi;
    }

    void log(String level, byte[] line) {
        log.accept(level, printable(new String(line, 0, Math.min(line.length, 4 * TEXT_CHARS_MAX), UTF_8)));
    }

    /// Makes a guest's text fit for one line of a log or a terminal.
    static String printable(String text) {
        String line = text.strip();
        return (line.length() > TEXT_CHARS_MAX ? line.substring(0, TEXT_CHARS_MAX) + "…" : line)
                .replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", " ");
    }

    // ---- failures

    private WasmException failure(String export, Throwable thrown) {
        Throwable root = thrown;
        while (root.getCause() != null && !(root instanceof Stop)) {
            root = root.getCause();
        }
        Stop stop = switch (root) {
            case Stop own -> own;
            case StackOverflowError _ -> Interpreter.tooDeep();
            default -> Stop.trap("has trapped: " + printable(String.valueOf(root.getMessage())) + memoryText());
        };
        return new WasmException(
                stop.code + " " + export + " of " + checked.name() + " " + stop.getMessage()
                        + extism.error()
                                .or(this::printedErrors)
                                .map(text -> "; it has reported: " + text)
                                .orElse("")
                        + stackText(root) + fuelText(),
                usedFuel(),
                Optional.empty());
    }

    /// A guest that gets no more memory mostly traps.
    private String memoryText() {
        @Nullable Memory memory = instance == null ? null : instance.memory();
        long used = memory == null ? 0 : (long) memory.pages() * Limits.PAGE_BYTES;
        return used * 2 < checked.limits().memoryBytes()
                ? ""
                : "; it has " + used + " of at most " + checked.limits().memoryBytes() + " bytes of --memory";
    }

    private OptionalLong usedFuel() {
        return checked.limits().isMetered() ? OptionalLong.of(meter.used()) : OptionalLong.empty();
    }

    private String fuelText() {
        return checked.limits().isMetered() ? " (fuel " + meter.used() + ")" : "";
    }

    private String stackText(Throwable root) {
        Stream<Integer> compiled = Stream.of(root.getStackTrace())
                .map(frame -> COMPILED_FRAME.matcher(frame.getMethodName()))
                .filter(Matcher::matches)
                .map(name -> Integer.valueOf(name.group(1)));
        List<String> names = Stream.concat(interpretedFrames.stream(), compiled)
                .filter(number -> number >= checked.imports().size())
                .limit(FRAMES_MAX)
                .map(this::nameOf)
                .toList();
        return names.isEmpty() ? "" : "; in " + String.join(" < ", names);
    }

    private String nameOf(int function) {
        return Optional.ofNullable(checked.functionNames().get(function))
                .or(() -> exportsOfFunctions()
                        .filter(each -> each.index() == function)
                        .map(each -> printable(each.name()))
                        .findFirst())
                .orElse("function " + function);
    }
}
