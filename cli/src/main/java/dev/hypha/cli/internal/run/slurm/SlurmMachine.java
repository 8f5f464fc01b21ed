package dev.hypha.cli.internal.run.slurm;

import dev.hypha.cli.internal.run.hosts.Machine;
import dev.hypha.cli.internal.run.hosts.RemoteShell;
import dev.hypha.cli.internal.run.hosts.Tool;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.workers.Carrier;
import dev.hypha.cli.internal.run.workers.WorkerSize;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/// One job of Slurm after the other, or steps of the allocation in which the program runs. Each ends with its `srun`.
public record SlurmMachine(String name, Srun srun, SlurmQueue queue) implements Machine {
    @Override
    public RemoteShell logIn() throws IOException, InterruptedException {
        Carrier carrier = Carrier.start(srun.command(), Carrier.Ending.TERM);
        queue.add(carrier);
        try {
            return RemoteShell.logIn(carrier, ChronoUnit.FOREVER.getDuration(), SlurmMachine::explain);
        } finally {
            queue.remove(carrier);
        }
    }

    private static LaunchException explain(int exitCode, String said) {
        if (exitCode == Tool.NOT_FOUND || said.contains("failed to execute srun")) {
            return LaunchException.ofScheduler(
                    "srun cannot be started (" + said + "); run this on a login node of the cluster");
        } else if (said.matches("(?i).*(unable to contact|timed out|temporarily).*")) {
            return LaunchException.ofSilentScheduler("Slurm does not answer (" + said + "); try sinfo");
        } else if (!said.matches("(?i).*(unable to (allocate|create|confirm)|invalid|option|fatal).*")) {
            return LaunchException.ofSilentHost("its job has ended before the worker ran (" + said + ")");
        }
        return LaunchException.ofScheduler("Slurm refuses the workers (" + said + "); " + remedy(said));
    }

    private static String remedy(String said) {
        if (said.contains("partition")) {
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
        return new Site("0.0.0.0", address, address, size, Site.drainWithin(queue.killWait()), sharesFolder);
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
