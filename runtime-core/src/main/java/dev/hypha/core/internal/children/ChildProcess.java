package dev.hypha.core.internal.children;

import dev.hypha.spi.internal.NodeFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/// One child with its folder. Its borrower speaks to it; any thread may measure or kill it.
public abstract class ChildProcess {
    private final Process process;
    private final Path folder;
    private final long memoryBytes;
    private volatile List<Long> programs = List.of();
    private volatile long residentBytes;
    private volatile boolean exceededMemory;
    private volatile OptionalLong ceilingBytes = OptionalLong.empty();
    private boolean killed;

    volatile boolean isIdle;

    /// @param folder is deleted with the child
    protected ChildProcess(Process process, Path folder, long memoryBytes) {
        this.process = process;
        this.folder = folder;
        this.memoryBytes = memoryBytes;
    }

    /// Waits, on a thread of the pool, until the child can serve a borrower.
    ///
    /// @return false if it never will
    protected boolean awaitReady() {
        return true;
    }

    /// Lets a healthy child clean up before it is killed. May block.
    protected void askToEnd() {}

    /// Called once, when the process has ended and its folder is still there.
    protected abstract void ended(Dismissal why);

    public final Process process() {
        return process;
    }

    protected final Path folder() {
        return folder;
    }

    public final long memoryBytes() {
        return memoryBytes;
    }

    public boolean isAlive() {
        return process.isAlive() && !exceededMemory;
    }

    /// Reads how much memory the child and its programs use now.
    public final long measure() {
        long own = ResidentMemory.of(process.pid());
        long bytes = own + programs.stream().mapToLong(ResidentMemory::of).sum();
        if (bytes > memoryBytes / 2) { // only then is the slow reading worth its time
            bytes = own + programs.stream().mapToLong(ResidentMemory::shareOf).sum();
        }
        if (bytes > 0 && !exceededMemory) {
            residentBytes = bytes;
        }
        return bytes;
    }

    /// The last result of [#measure] while the child lived.
    public final long residentBytes() {
        return residentBytes;
    }

    /// Whether it was killed for its memory.
    public final boolean exceededMemory() {
        return exceededMemory;
    }

    final void killIfTooLarge() {
        if (measure() > memoryBytes) {
            exceededMemory = true;
            kill();
        }
    }

    /// The memory of its container or machine, if it was killed because that was full.
    public final OptionalLong ceilingBytes() {
        return ceilingBytes;
    }

    final void killAtCeiling(long bytes) {
        ceilingBytes = OptionalLong.of(bytes);
        exceededMemory = true;
        kill();
    }

    final void findPrograms(ProcessSessions sessions) {
        programs = sessions.followersOf(process.pid());
    }

    /// Kills the child and its programs. It does so only once, because the system reuses the ids of processes.
    public final synchronized void kill() {
        if (!killed) {
            killed = true;
            ProcessSessions.killAll(process.toHandle());
        }
    }

    /// Ends the process, waits for that, and deletes its files.
    final void end(Dismissal why) {
        if (why != Dismissal.BROKEN) {
            askToEnd();
        }
        kill();
        awaitExit(Duration.ofSeconds(10)); // a killed process can hang in the kernel, such as on a lost network disk
        ended(why);
        try {
            NodeFolder.deleteTree(folder);
        } catch (IOException e) {
            // It goes with the folder of all children.
        }
    }

    /// Waits for the end of the process. An interrupt is kept for later code.
    public final void awaitExit(Duration patience) {
        Uninterrupted.await(patience, process::waitFor);
    }
}
