package dev.hypha.wasm.internal;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import run.endive.runtime.ImportFunction;
import run.endive.wasm.WasmModule;

/// A module that may run.
///
/// @param name that of its unit, with the version
/// @param exports those that can be called
/// @param imports makes each import for an instance
/// @param functionNames the names that the compiler has left in it, by the functions' numbers
/// @param mostLocals the number of locals of its largest function
public record CheckedModule(
        String name,
        WasmModule module,
        Limits limits,
        List<String> exports,
        List<Function<Guest, ImportFunction>> imports,
        Map<Integer, String> functionNames,
        int mostLocals) {}
