package dev.hypha.wasm.internal;

import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.NodeLog;
import dev.hypha.wasm.Metered;
import dev.hypha.wasm.WasmException;
import java.lang.ref.SoftReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.slf4j.Logger;
import run.endive.compiler.InterpreterFallback;
import run.endive.compiler.MachineFactoryCompiler;
import run.endive.runtime.Instance;
import run.endive.runtime.Machine;

/// A module that is ready for calls: compiled once, with its configuration, its folder and its idle instances. Thread
/// safe.
public final class Program implements AutoCloseable {
    private static final Logger LOG = NodeLog.of(Program.class);

    /// Nothing counts the frames of functions that are interpreted among compiled ones, so they must be small.
    private static final int MIXED_LOCALS_MAX = 1000;

    final CheckedModule checked;
    final Map<String, String> settings;
    final Optional<GrantedFolder> folder;

    /// Empty if the module is interpreted.
    final Optional<Function<Instance, Machine>> compiled;

    /// Soft, because each may have grown to the limit of its memory.
    private final Deque<SoftReference<Guest>> idle = new ConcurrentLinkedDeque<>();

    /// Compiles a module.
    ///
    /// @param files those of its folder
    public Program(CheckedModule checked, Map<String, String> settings, List<Map.Entry<String, Path>> files) {
        this.checked = checked;
        this.settings = Map.copyOf(settings);
        // Endive's listener sees no compiled instruction.
        this.compiled = checked.limits().isMetered() ? Optional.empty() : compile(checked);
        this.folder = checked.limits().hasFolder() ? Optional.of(GrantedFolder.copyOf(files)) : Optional.empty();
    }

    private static Optional<Function<Instance, Machine>> compile(CheckedModule checked) {
        Optional<Function<Instance, Machine>> whole = compile(checked, InterpreterFallback.FAIL);
        if (whole.isPresent()) {
            return whole;
        }
        Optional<Function<Instance, Machine>> mixed = checked.mostLocals() > MIXED_LOCALS_MAX
                ? Optional.empty()
                : compile(checked, InterpreterFallback.SILENT);
        LOG.warn(
                "HYP-WASM-006 {} is too large for the compiler, so {} interpreted, which is ten or more times slower;"
                        + " build it with less inlining",
                checked.name(),
                mixed.isPresent() ? "its largest functions are" : "all of it is");
        return mixed;
    }

    private static Optional<Function<Instance, Machine>> compile(CheckedModule checked, InterpreterFallback fallback) {
        try {
            return Optional.of(MachineFactoryCompiler.builder(checked.module())
                    .withInterpreterFallback(fallback)
                    .compile());
        } catch (RuntimeException | AssertionError | StackOverflowError | LinkageError e) {
            LOG.debug("{} is not compiled", checked.name(), e);
            return Optional.empty();
        }
    }

    /// The exports that can be called.
    public List<String> exports() {
        return checked.exports();
    }

    /// Runs an export on one of the threads, and waits for it.
    ///
    /// @param log gets the level and the text of each line
    /// @throws WasmException if the guest fails, traps or reaches a limit
    public Metered<byte[]> call(GuestThreads threads, String export, byte[] input, BiConsumer<String, String> log)
            throws InterruptedException {
        if (!checked.exports().contains(export)) {
            throw new WasmException("HYP-WASM-005 " + checked.name() + " has no export '" + export
                    + "' that can be called; it has " + ModuleCheck.some(checked.exports()));
        }
        Duration time = checked.limits().time();
        try {
            return threads.run(() -> run(export, input, log), time);
        } catch (TimeoutException e) {
            throw new WasmException(
                    "HYP-WASM-004 " + export + " of " + checked.name() + " has run for " + Durations.text(time)
                            + ", and was stopped; look for an endless loop, or deploy it with more --time");
        }
    }

    private Metered<byte[]> run(String export, byte[] input, BiConsumer<String, String> log) {
        Guest guest = takeIdle().orElseGet(() -> new Guest(this));
        try {
            return guest.call(export, input, log);
        } finally {
            if (checked.limits().reusable() && guest.isSound()) {
                idle.push(new SoftReference<>(guest));
            }
        }
    }

    private Optional<Guest> takeIdle() {
        return Optional.ofNullable(idle.poll()).map(SoftReference::get);
    }

    @Override
    public void close() {
        idle.clear();
        folder.ifPresent(GrantedFolder::close);
    }
}
