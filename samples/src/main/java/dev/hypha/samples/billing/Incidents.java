package dev.hypha.samples.billing;

import dev.hypha.ProgressLine;
import dev.hypha.samples.workers.NextVersion;
import dev.hypha.samples.workers.Program;
import dev.hypha.samples.workers.WorkerProcess;
import dev.hypha.samples.workers.Workers;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;

/// Kills or upgrades the workers while they work.
final class Incidents {
    private final Workers workers;
    private final FutureTask<Void> task;
    private volatile Consumer<String> out = System.out::println;

    /// @param kill whether to kill one worker
    /// @param upgrade whether to give all workers the next version of their functions, call a new one, and give
    ///     them the previous version again
    Incidents(Workers workers, Program program, boolean kill, boolean upgrade) {
        this.workers = workers;
        Callable<Void> all = () -> {
            if (kill) {
                kill();
            }
            if (upgrade) {
                Program next = program.with(NextVersion.folder());
                replaceAll("Upgraded: ", next);
                callNewFunction(next);
                replaceAll("And back: ", program);
            }
            return null;
        };
        this.task = new FutureTask<>(all);
    }

    /// Returns the same files. When half of them have been read, the incidents begin.
    List<Path> halfWay(List<Path> files) {
        return new AbstractList<>() {
            @Override
            public Path get(int index) {
                if (index == files.size() / 2) {
                    Thread.startVirtualThread(task); // which runs once only
                }
                return files.get(index);
            }

            @Override
            public int size() {
                return files.size();
            }
        };
    }

    /// Prints above a progress line from now on, as text that is printed in other ways gets mixed with it.
    void printAbove(ProgressLine line) {
        out = line::print;
    }

    /// Whether all incidents have happened.
    boolean over() throws IOException, InterruptedException {
        if (task.isDone()) {
            try {
                task.get();
            } catch (ExecutionException e) {
                throw new IOException(e.getCause());
            }
        }
        return task.isDone();
    }

    /// Kills a worker by `kill -9`, and starts it again as a supervisor would.
    private void kill() throws IOException, InterruptedException {
        WorkerProcess victim = workers.last();
        victim.killAndWait();
        out.accept("Killed:   " + victim.name() + " (process " + victim.pid() + ")");
        WorkerProcess unusedAsItIsReady = workers.replace(victim);
    }

    private void replaceAll(String what, Program by) throws IOException, InterruptedException {
        for (WorkerProcess each : List.copyOf(workers.processes())) {
            each.drain();
            WorkerProcess started = workers.replace(each, by);
            out.accept(what + started.name() + " (process " + started.pid() + ")");
        }
    }

    /// Runs a client of the next version. Clients are upgraded after the workers, and taken back before them.
    private void callNewFunction(Program next) throws IOException, InterruptedException {
        Program client = new Program(Incidents.class.getPackageName() + ".StaffBill", next.classPath());
        Process process = new ProcessBuilder(client.command(workers.endpoints()))
                .redirectError(Redirect.INHERIT)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException("the client of the next version failed: " + said);
        }
        out.accept("New call: " + said.strip());
    }
}
