package dev.hypha.cli.internal.unit;

import dev.hypha.NodeId;
import dev.hypha.cli.internal.support.ClusterCommand;
import dev.hypha.cli.internal.support.DefaultLog;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.OutputFormat;
import dev.hypha.cli.internal.support.ProgressLines;
import dev.hypha.cli.internal.support.RecordJson;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.ClientOptions;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.units.DeployKey;
import dev.hypha.units.Deployment;
import dev.hypha.units.UnitChange;
import dev.hypha.units.UnitException;
import dev.hypha.units.Units;
import dev.hypha.units.UnitsCatalogue;
import dev.hypha.wasm.WasmOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The commands that change a unit.
final class UnitChanges {
    private static final String ACCEPT = "Activate it even if it lacks functions or fields of the active version.";

    private static final String CHECK =
            "Activate it only if this function without parameters succeeds on every worker.";

    private UnitChanges() {}

    /// The JSON of a change.
    record Result(String unit, String change, List<NodeId> nodes, List<String> warnings) {}

    abstract static class Change extends ClusterCommand {
        @Mixin
        private OutputFormat output = new OutputFormat();

        Change(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        protected ClusterRuntime connect(ClientOptions options) {
            DefaultLog.quiet();
            return options.connectBriefly(new UnitsCatalogue());
        }

        @Override
        protected final int run(ClusterRuntime runtime) throws InterruptedException {
            Result result = change(Units.of(runtime).reporting(new ProgressLines(err())));
            if (output.isJson()) {
                out().println(RecordJson.of(result).toPrettyString());
            } else {
                result.warnings.forEach(each -> err().println(DisplayText.line("hypha: " + each)));
                out().println(result.unit + " is " + result.change + " on "
                        + result.nodes.stream().map(NodeId::name).collect(Collectors.joining(", ")));
            }
            return OK;
        }

        abstract Result change(Units units) throws InterruptedException;

        static Result resultOf(String unit, String what, UnitChange change) {
            return new Result(unit, what, change.nodes(), change.warnings());
        }
    }

    abstract static class SignedChange extends Change {
        @Option(
                names = "--deploy-key",
                required = true,
                paramLabel = "FILE",
                description = "The key of 'hypha unit keygen'.")
        private Path keyFile = Path.of("");

        SignedChange(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        final Result change(Units units) throws InterruptedException {
            return change(units, DeployKey.read(surroundings().folder().resolve(keyFile)));
        }

        abstract Result change(Units units, DeployKey key) throws InterruptedException;

        static Result activate(Units all, String version, DeployKey key, boolean acceptsChanges, Optional<String> check)
                throws InterruptedException {
            Units units = check.map(all::checking).orElse(all);
            return resultOf(
                    version,
                    "active",
                    acceptsChanges ? units.activateAcceptingChanges(version, key) : units.activate(version, key));
        }
    }

    @Command(name = "deploy", description = "Signs and uploads a version: jars, or one WebAssembly module.")
    static final class Deploy extends SignedChange {
        @Parameters(index = "0", paramLabel = "NAME:VERSION", description = "Such as shop:2.")
        private String version = "";

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "FILE",
                description = "Jars and folders of classes, or a .wasm file.")
        private List<Path> files = List.of();

        @Option(names = "--activate", description = "Also make it the version that calls take.")
        private boolean activates;

        @Option(names = "--accept-changes", description = ACCEPT)
        private boolean acceptsChanges;

        @Option(names = "--check", paramLabel = "FUNCTION", description = CHECK)
        private Optional<String> check = Optional.empty();

        @Mixin
        private ModuleOptions module = new ModuleOptions();

        @Option(
                names = "--idempotent",
                split = ",",
                paramLabel = "EXPORT",
                description = "WebAssembly: the exports that may run again; '*' for all.")
        private List<String> idempotent = List.of();

        @Option(names = "--reusable", description = "WebAssembly: let later calls use an instance again.")
        private boolean reusable;

        @Option(
                names = "--host-function",
                split = ",",
                paramLabel = "NAME",
                description = "WebAssembly: the workers' host functions that it may import.")
        private List<String> hostFunctions = List.of();

        Deploy(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        Result change(Units units, DeployKey key) throws InterruptedException {
            if (check.isPresent() && !activates) {
                throw wrong("--check needs --activate");
            }
            Deployment deployment = deployment();
            for (Map.Entry<String, String> each : module.settings().entrySet()) {
                deployment = deployment.setting(each.getKey(), each.getValue());
            }
            Result deployed = resultOf(version, "deployed", units.deploy(deployment, key));
            if (!activates) {
                return deployed;
            }
            Result active;
            try {
                active = activate(units, version, key, acceptsChanges, check);
            } catch (UnitException e) {
                deployed.warnings.forEach(
                        each -> err().println(DisplayText.line("hypha: " + each))); // they may be the cause
                throw e;
            }
            return new Result(
                    version,
                    active.change,
                    active.nodes,
                    Stream.concat(deployed.warnings.stream(), active.warnings.stream())
                            .distinct()
                            .toList());
        }

        private Deployment deployment() {
            Path base = surroundings().folder();
            WasmOptions options = module.options(base);
            options = idempotent.isEmpty() ? options : options.idempotent(idempotent.toArray(String[]::new));
            options = hostFunctions.isEmpty() ? options : options.hostFunctions(hostFunctions.toArray(String[]::new));
            options = reusable ? options.reusable() : options;
            if (options.equals(WasmOptions.DEFAULT)) {
                return Deployment.of(version, files.stream().map(base::resolve).toArray(Path[]::new));
            } else if (files.size() > 1
                    || files.getFirst().toString().toLowerCase(Locale.ROOT).endsWith(".jar")) {
                throw wrong("the options for WebAssembly need one module, not " + files + "; leave them out for jars");
            }
            return options.deploying(version, base.resolve(files.getFirst()));
        }
    }

    @Command(name = "activate", description = "Loads a version on all workers, and makes it the one that calls take.")
    static final class Activate extends SignedChange {
        @Parameters(paramLabel = "NAME:VERSION", description = "A deployed version; an earlier one to go back.")
        private String version = "";

        @Option(names = "--accept-changes", description = ACCEPT)
        private boolean acceptsChanges;

        @Option(names = "--check", paramLabel = "FUNCTION", description = CHECK)
        private Optional<String> check = Optional.empty();

        Activate(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        Result change(Units units, DeployKey key) throws InterruptedException {
            return activate(units, version, key, acceptsChanges, check);
        }
    }

    @Command(name = "remove", description = "Waits for the calls of a version, and removes it.")
    static final class Remove extends SignedChange {
        @Parameters(
                paramLabel = "NAME[:VERSION]",
                description = "A version that is not active, or a name for all versions.")
        private String unit = "";

        @Option(names = "--wait", paramLabel = "DURATION", description = "How long to wait for calls (default: 1m).")
        private String wait = "1m";

        Remove(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        Result change(Units units, DeployKey key) throws InterruptedException {
            return resultOf(unit, "removed", units.remove(unit, key, ClientOptions.duration(wait)));
        }
    }

    @Command(name = "end", description = "Ends a temporary unit of 'hypha run' while its program runs.")
    static final class End extends Change {
        @Parameters(paramLabel = "NAME", description = "As 'hypha unit ls' shows it; it begins with run-.")
        private String unit = "";

        End(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        Result change(Units units) throws InterruptedException {
            return resultOf(unit, "ended", units.end(unit));
        }
    }
}
