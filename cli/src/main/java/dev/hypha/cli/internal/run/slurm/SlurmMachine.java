package dev.hypha.cli.internal.run.slurm;

import dev.hypha.cli.internal.run.hosts.Machine;
import dev.hypha.cli.internal.run.hosts.RemoteShell;
import dev.hypha.cli.internal.run.hosts.Tool;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.worker.WorkerMain;
import dev.hypha.cli.internal.run.workers.Carrier;
import dev.hypha.cli.internal.run.workers.MachineEnd;
import dev.hypha.cli.internal.run.workers.WorkerSize;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// One job of Slurm after the other, or steps of the allocation in which the program runs. Each ends with its `srun`.
public record SlurmMachine(String name, Srun srun, SlurmQueue queue) implements Machine {
    private static final Pattern CANCELLED = Pattern.compile("CANCELLED AT \\S+(?: DUE TO ([A-Z ]*[A-Z]))?");

    @Override
    public RemoteShell logIn() throws IOException, InterruptedException {
        Carrier carrier = Carrier.start(srun.command(), Carrier.Ending.TERM);
        queue.add(carrier);
        try {
            return RemoteShell.logIn(carrier, ChronoUnit.FOREVER.getDuration(), this::explain);
        } finally {
            queue.remove(carrier);
        }
    }

    LaunchException explain(int exitCode, String said) {
        if (exitCode == Tool.NOT_FOUND || said.contains("failed to execute srun")) {
            return LaunchException.ofScheduler(
                    "srun cannot be started (" + said + "); run this on a login node of the cluster");
        } else if (said.matches("(?i).*(unable to contact|timed out|temporarily).*")) {
            return LaunchException.ofSilentScheduler("Slurm does not answer (" + said + "); try sinfo");
        } else if (said.matches(".*(MaxSubmit|GrpSubmit)Job.*")) {
            return LaunchException.ofSilentScheduler(
                    "Slurm takes no more of your jobs for now (" + said + "); the workers join when it does");
        } else if (!said.matches("(?i).*(unable to (allocate|create|confirm)|invalid|option|fatal).*")) {
            return LaunchException.ofSilentHost("its job has ended before the worker ran (" + said + ")");
        }
        return LaunchException.ofScheduler("Slurm refuses the workers (" + said + "); " + remedy(said));
    }

    private String remedy(String said) {
        if (srun.allocation().isPresent()) {
            return "they are steps of job " + srun.allocation().get().job()
                    + ", so make them fit it, or ask for jobs of their own with --own-jobs";
        } else if (said.contains("partition")) {
            return "sinfo lists the partitions; name one with --slurm-option=--partition=NAME";
        } else if (said.matches("(?i).*(account|qos|permi).*")) {
            return "ask for fewer or smaller workers, or name another account with --slurm-option=--account=NAME";
        }
        return "change --cpus, --memory or --slurm-option; 'sinfo -N -l' shows what the nodes have";
    }

    /// The worker listens at all addresses, because a node may know its own name as loopback.
    @Override
    public Site describe(RemoteShell shell) throws IOException, InterruptedException {
        String address = addressOf(shell.call("variable", "SLURMD_NODENAME"));
        WorkerSize size = SlurmGrant.of(shell, srun);
        boolean sharesFolder =
                shell.call("folder").equals(Path.of("").toRealPath().toString());
        return new Site(
                "0.0.0.0",
                address,
                address,
                size,
                Site.drainWithin(queue.killWait()),
                sharesFolder,
                Map.of(WorkerMain.SIGNALS_ALL, "true"));
    }

    /// Slurm writes its reason to the standard error of a step before it signals that.
    @Override
    public Optional<MachineEnd> whyEnded(List<String> carrierErrors) {
        String said = String.join("\n", carrierErrors);
        if (said.contains("DUE TO TIME LIMIT")) {
            return Optional.of(new MachineEnd(
                    "its job has met its time limit",
                    Optional.of("raise --slurm-option=--time, or let the function make checkpoints")));
        } else if (said.matches("(?is).*(oom.kill|out of memory).*")) {
            return Optional.of(new MachineEnd("its job has taken more than its memory", Optional.empty()));
        }
        return CANCELLED
                .matcher(said)
                .results()
                .map(found -> found.group(1) == null
                        ? "its job was cancelled"
                        : "its job was cancelled due to " + found.group(1).toLowerCase(Locale.ROOT))
                .map(reason -> new MachineEnd(reason, Optional.empty()))
                .findFirst();
    }

    /// The address at which Slurm itself reaches a node. Without one, its calls travel through `srun`.
    private static String addressOf(String node) throws InterruptedException {
        String known = Tool.run(
                        List.of("sinfo", "--all", "--noheader", "--Node", "--nodes=" + node, "--format=%o"),
                        "",
                        RemoteShell.LOGIN_MAX)
                .output()
                .lines()
                .findFirst()
                .orElse(node)
                .strip();
        try {
            return InetAddress.getByName(known).getHostAddress();
        } catch (UnknownHostException e) {
            return known;
        }
    }

    @Override
    public boolean takesMoreLogins() {
        return false;
    }

    @Override
    public Optional<RemoteShell> logInAgain() {
        return Optional.empty();
    }
}
