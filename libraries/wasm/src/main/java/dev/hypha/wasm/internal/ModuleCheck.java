package dev.hypha.wasm.internal;

import dev.hypha.core.internal.bridge.UnitOffer;
import dev.hypha.wasm.HostFunctions;
import dev.hypha.wasm.WasmException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import run.endive.runtime.ImportFunction;
import run.endive.wasm.Parser;
import run.endive.wasm.WasmModule;
import run.endive.wasm.types.Export;
import run.endive.wasm.types.ExternalType;
import run.endive.wasm.types.FunctionBody;
import run.endive.wasm.types.FunctionImport;
import run.endive.wasm.types.FunctionType;
import run.endive.wasm.types.Import;
import run.endive.wasm.types.Instruction;
import run.endive.wasm.types.ValType;

/// Decides whether a module may run, without running any of it.
public final class ModuleCheck {
    /// The size of the largest module.
    public static final int BYTES_MAX = 32 << 20;

    /// The names of the exports that can be called. They become a part of the names of functions.
    static final Pattern EXPORT = Pattern.compile("(?!__|_initialize$|hs_init$)[A-Za-z0-9_.:$-]{1,100}");

    private static final String USER = "extism:host/user";
    private static final int NAMED_MAX = 5;

    private final String name;
    private final WasmModule module;
    private final Limits limits;
    private final HostFunctions hostFunctions;

    private ModuleCheck(String name, WasmModule module, Limits limits, HostFunctions hostFunctions) {
        this.name = name;
        this.module = module;
        this.limits = limits;
        this.hostFunctions = hostFunctions;
    }

    /// Parses a module, and finds its imports.
    ///
    /// @throws WasmException if it is refused
    public static CheckedModule check(String name, byte[] bytes, Limits limits, HostFunctions hostFunctions) {
        if (bytes.length > BYTES_MAX) {
            throw refusal(name, "is larger than " + BYTES_MAX + " bytes; build it with optimizations, and strip it");
        }
        Outline outline = Outline.of(name, bytes);
        try {
            ModuleCheck check = new ModuleCheck(name, Parser.parse(outline.module()), limits, hostFunctions);
            check.instructions();
            check.sizes();
            return new CheckedModule(
                    name,
                    check.module,
                    limits,
                    check.exports(),
                    check.imports(),
                    outline.functionNames(),
                    outline.mostLocals());
        } catch (WasmException e) {
            throw e;
        } catch (RuntimeException | AssertionError | StackOverflowError e) {
            throw refusal(name, "is invalid (" + Guest.printable(String.valueOf(e.getMessage())) + "); build it again");
        }
    }

    static WasmException refusal(String name, String why) {
        return new WasmException("HYP-WASM-001 the module " + name + " " + why);
    }

    static WasmException unsupported(String name, String proposal) {
        return refusal(name, "uses " + proposal + ", which Hypha does not run; build it without that feature");
    }

    /// These proposals escape a limit: they allocate, wait, or loop without looking for an interrupt.
    private void instructions() {
        for (FunctionBody function : module.codeSection().functionBodies()) {
            for (Instruction each : function.instructions()) {
                int code = each.opcode().opcode();
                int prefix = code >> 8;
                if (prefix == 0xfb || code == 0x14 || (code >= 0xd3 && code <= 0xd6)) {
                    throw unsupported(name, "garbage collection or typed references");
                } else if (prefix >= 0xfd) {
                    throw unsupported(name, prefix == 0xfd ? "SIMD" : "threads");
                } else if (code == 0x12 || code == 0x13 || code == 0x15) {
                    throw unsupported(name, "tail calls");
                } else if (code == 0x08 || code == 0x0a || code == 0x1f) {
                    throw unsupported(name, "exceptions");
                }
            }
        }
    }

    private void sizes() {
        int pages = module.memorySection()
                .filter(section -> section.memoryCount() > 0)
                .map(section -> section.getMemory(0).limits().initialPages())
                .orElse(0);
        if (pages > limits.pages()) {
            throw refusal(
                    name,
                    "begins with " + (long) pages * Limits.PAGE_BYTES + " bytes of memory, and may use "
                            + limits.memoryBytes() + "; deploy it with more --memory");
        }
        int tables = module.tableSection().tableCount();
        for (int i = 0; i < tables; i++) {
            if (module.tableSection().getTable(i).limits().min() > Limits.TABLE_ENTRIES / tables) {
                throw refusal(name, "has tables for more than " + Limits.TABLE_ENTRIES + " entries");
            }
        }
    }

    private List<String> exports() {
        Set<String> names = new HashSet<>();
        List<String> callable = new ArrayList<>();
        for (int i = 0; i < module.exportSection().exportCount(); i++) {
            Export each = module.exportSection().getExport(i);
            if (!names.add(each.name())) {
                throw refusal(name, "has two exports of one name; build it again");
            } else if (each.exportType() == ExternalType.FUNCTION
                    && EXPORT.matcher(each.name()).matches()) {
                FunctionType type = typeOfFunction(each.index());
                if (type.params().isEmpty()
                        && (type.returns().isEmpty() || type.returns().equals(List.of(ValType.I32)))) {
                    callable.add(each.name());
                }
            }
        }
        callable.sort(null);
        if (callable.isEmpty() || callable.size() > UnitOffer.IDEMPOTENT_MAX) {
            throw refusal(
                    name,
                    "has " + callable.size() + " exports that can be called, and needs 1 to " + UnitOffer.IDEMPOTENT_MAX
                            + "; such a function has no parameters, and returns an i32 or nothing, as with Extism's kits");
        }
        limits.idempotent().stream()
                .filter(each -> !each.equals("*") && !callable.contains(each))
                .forEach(each -> {
                    throw refusal(
                            name, "has no export '" + each + "' that could be idempotent; it has " + some(callable));
                });
        return callable;
    }

    private FunctionType typeOfFunction(int index) {
        int imports = module.importSection().importCount();
        return module.typeSection()
                .getType(
                        index < imports
                                ? ((FunctionImport) module.importSection().getImport(index)).typeIndex()
                                : module.functionSection().getFunctionType(index - imports));
    }

    private List<Function<Guest, ImportFunction>> imports() {
        List<Function<Guest, ImportFunction>> found = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (int i = 0; i < module.importSection().importCount(); i++) {
            Import each = module.importSection().getImport(i);
            FunctionType type = typeOfFunction(i);
            find(each, type)
                    .ifPresentOrElse(
                            body -> found.add(guest -> new ImportFunction(
                                    each.module(), each.name(), type, (_, arguments) -> guest.answer(body, arguments))),
                            () -> missing.add(whyMissing(each, type)));
        }
        if (!missing.isEmpty()) {
            throw refusal(name, "imports what it is not given: " + some(missing));
        }
        return found;
    }

    private Optional<HostCall> find(Import wanted, FunctionType type) {
        String function = wanted.name();
        return switch (wanted.module()) {
            case "extism:host/env" -> ExtismHost.find(function, type, limits);
            case WasiHost.MODULE -> WasiHost.find(function, type);
            // Plug-ins from before Extism 1.0 import everything from here.
            case "env" ->
                function.startsWith("extism_")
                        ? ExtismHost.find(function.substring("extism_".length()), type, limits)
                        : granted(function, type);
            case USER -> granted(function, type);
            default -> Optional.empty();
        };
    }

    private Optional<HostCall> granted(String function, FunctionType type) {
        return hostFunctions
                .find(function, type.params().size())
                .filter(_ -> limits.hostFunctions().contains(function) && isOfBlocks(type))
                .map(body -> ExtismHost.calling(function, body, !type.returns().isEmpty()));
    }

    private static boolean isOfBlocks(FunctionType type) {
        return type.returns().size() <= 1
                && Stream.concat(type.params().stream(), type.returns().stream())
                        .allMatch(ValType.I64::equals);
    }

    private String whyMissing(Import wanted, FunctionType type) {
        String function = wanted.name();
        String remedy;
        if (wanted.module().equals("env") && function.equals("abort")) {
            remedy = "compile AssemblyScript with --use abort=";
        } else if (!wanted.module().equals(USER)) {
            remedy = "there is no such function of the type " + type + "; build it for Extism's ABI or WASI preview 1";
        } else if (!limits.hostFunctions().contains(function)) {
            remedy = "grant it with --host-function";
        } else {
            remedy = isOfBlocks(type)
                    ? "no NodeSetup of the worker binds it in HostFunctions"
                            + (type.params().size() > 1 ? ".withSeveral" : "")
                    : "a host function takes i64s, and returns at most one";
        }
        return "'" + Guest.printable(wanted.module()) + "' '" + Guest.printable(function) + "' (" + remedy + ")";
    }

    static String some(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(names.size(), NAMED_MAX)))
                + (names.size() > NAMED_MAX ? " and " + (names.size() - NAMED_MAX) + " more" : "");
    }
}
