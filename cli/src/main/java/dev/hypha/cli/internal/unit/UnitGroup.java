package dev.hypha.cli.internal.unit;

import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.CommandTree;
import dev.hypha.cli.internal.support.Help;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.units.UnitException;
import dev.hypha.wasm.WasmException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The commands of `hypha unit` and `hypha wasm`.
public final class UnitGroup implements CommandGroup {
    @Override
    public void addTo(CommandTree commands, Surroundings surroundings) {
        commands.add(
                "unit",
                words -> new CommandTree(words)
                        .add("keygen", _ -> new KeygenCommand(surroundings))
                        .add("deploy", _ -> new UnitChanges.Deploy(surroundings))
                        .add("activate", _ -> new UnitChanges.Activate(surroundings))
                        .add("remove", _ -> new UnitChanges.Remove(surroundings))
                        .add("end", _ -> new UnitChanges.End(surroundings))
                        .add("ls", _ -> new UnitViews.Listing(surroundings))
                        .alias("list", "ls")
                        .add("describe", _ -> new UnitViews.Describe(surroundings))
                        .below(new CommandLine(new UnitHelp())));
        commands.add(
                "wasm",
                words -> new CommandTree(words)
                        .add("call", _ -> new WasmCommands.CallExport(surroundings))
                        .add("run", _ -> new WasmCommands.RunFile(surroundings))
                        .below(new CommandLine(new WasmHelp())));
    }

    @Override
    public Optional<String> refusal(Exception failure) {
        return failure instanceof UnitException || failure instanceof WasmException
                ? Optional.ofNullable(failure.getMessage())
                : Optional.empty();
    }

    @Override
    public List<String> longRunning() {
        return List.of("wasm run");
    }

    @Command(
            name = "unit",
            description = "Deploys, activates and removes versions of code on running workers.",
            footer = {"", "docs/units.md is the guide."})
    private static final class UnitHelp extends Help {}

    @Command(
            name = "wasm",
            description = "Calls a WebAssembly module in a cluster, or tries its file.",
            footer = {"", "'hypha unit deploy' uploads a module; docs/wasm.md is the guide."})
    private static final class WasmHelp extends Help {}
}
