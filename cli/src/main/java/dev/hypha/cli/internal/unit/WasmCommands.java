package dev.hypha.cli.internal.unit;

import dev.hypha.Failure;
import dev.hypha.JoinHandle;
import dev.hypha.Outcome;
import dev.hypha.cli.internal.support.ClusterCommand;
import dev.hypha.cli.internal.support.DisplayText;
import dev.hypha.cli.internal.support.Subcommand;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.ClientOptions;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.wasm.HostFunctions;
import dev.hypha.wasm.LocalModule;
import dev.hypha.wasm.Metered;
import dev.hypha.wasm.Wasm;
import dev.hypha.wasm.WasmException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The commands that call an export.
final class WasmCommands {
    private WasmCommands() {}

    @Command(name = "call", description = "Calls an export of a deployed module, and prints its output.")
    static final class CallExport extends ClusterCommand {
        @Parameters(index = "0", paramLabel = "MODULE", description = "A name for the active version, or NAME:VERSION.")
        private String module = "";

        @Parameters(index = "1", paramLabel = "EXPORT", description = "The function in the module.")
        private String export = "";

        @Option(names = "--timeout", paramLabel = "DURATION", description = "The deadline of the call (default: 1m).")
        private String timeout = "1m";

        @Mixin
        private GuestBytes bytes = new GuestBytes();

        CallExport(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        protected int run(ClusterRuntime runtime) throws InterruptedException {
            Path base = surroundings().folder();
            var call = Wasm.bytes(module, export).metered(bytes.input(base)).within(ClientOptions.duration(timeout));
            JoinHandle<Metered<byte[]>> handle = runtime.spawn(call);
            switch (handle.outcome()) {
                case Outcome.Success(var result) -> bytes.print(result, base, out(), err());
                case Outcome.Failed(var _, Failure.Threw threw) ->
                    throw new WasmException(DisplayText.line(threw.thrown().message()) + "\n'hypha task logs "
                            + handle.id() + "' shows what it has logged");
                case Outcome.Failed(var _, var failure) ->
                    throw new WasmException(DisplayText.line(failure.code() + " " + failure.message()));
            }
            return OK;
        }
    }

    @Command(name = "run", description = "Calls an export of a file without a cluster, with the same limits.")
    static final class RunFile extends Subcommand {
        private static final int MODULE_BYTES_MAX = 1 << 28;
        private static final int LINES_MAX = 1000;

        @Parameters(index = "0", paramLabel = "FILE", description = "The .wasm file.")
        private Path file = Path.of("");

        @Parameters(index = "1", paramLabel = "EXPORT", description = "The function in the module.")
        private String export = "";

        @Mixin
        private ModuleOptions options = new ModuleOptions();

        @Mixin
        private GuestBytes bytes = new GuestBytes();

        private long lines;

        RunFile(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        public Integer call() throws InterruptedException {
            Path base = surroundings().folder();
            try (LocalModule module = LocalModule.load(
                    file.toString(),
                    GuestBytes.read(base.resolve(file), MODULE_BYTES_MAX),
                    options.options(base),
                    options.settings(),
                    HostFunctions.NONE)) {
                bytes.print(module.call(export, bytes.input(base), this::log), base, out(), err());
                return OK;
            } catch (IllegalArgumentException e) {
                throw wrong(String.valueOf(e.getMessage()));
            }
        }

        private void log(String level, String line) {
            if (lines++ <= LINES_MAX) {
                err().println(lines > LINES_MAX ? "further lines are left out" : level + " " + DisplayText.line(line));
            }
        }
    }
}
