package dev.hypha.cli.internal.run.kubernetes;

import dev.hypha.cli.internal.run.hosts.Machine;
import dev.hypha.cli.internal.run.hosts.RemoteShell;
import dev.hypha.cli.internal.run.report.LaunchException;
import dev.hypha.cli.internal.run.worker.PodExit;
import dev.hypha.cli.internal.run.workers.Carrier;
import dev.hypha.cli.internal.run.workers.MachineEnd;
import dev.hypha.cli.internal.run.workers.OwnSession;
import dev.hypha.cli.internal.run.workers.WorkerSize;
import dev.hypha.spi.internal.Launcher;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// One pod of the run's Job after the other. A pod outlasts a worker that crashes, and then gets its successor.
public final class PodMachine implements Machine {
    /// The shell becomes the keeper, to which the pod's first process passes SIGTERM on.
    private static final String FIRST_SHELL =
            "rm -f \"" + PodTemplate.EXIT + "$RUN_POD\"; echo $$ >" + PodTemplate.KEEPER + "; exec sh";

    private final String name;
    private final PodPool pool;
    private volatile Optional<Pod> pod = Optional.empty();

    public PodMachine(String name, PodPool pool) {
        this.name = name;
        this.pool = pool;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public RemoteShell logIn() throws IOException, InterruptedException {
        pod = Optional.of(pool.take(name));
        return exec(FIRST_SHELL);
    }

    private RemoteShell exec(String script) throws IOException, InterruptedException {
        Pod current = pod.orElseThrow();
        List<String> command = pool.kubectl()
                .command(
                        "exec",
                        "--stdin",
                        current.name(),
                        "--container=" + current.container(),
                        "--",
                        "sh",
                        "-c",
                        script);
        return RemoteShell.logIn(
                Carrier.start(OwnSession.withTerminal(command), Carrier.Ending.KILL),
                RemoteShell.LOGIN_MAX,
                (exitCode, said) -> explain(current, exitCode, said));
    }

    private static LaunchException explain(Pod pod, int exitCode, String said) {
        return said.matches("(?i).*(forbidden|unauthorized|denied the request).*")
                ? Kubectl.explain(exitCode, said.replace('"' + pod.name() + "\" ", ""))
                : LaunchException.ofSilentHost(
                        "kubectl exec has failed (" + said + "); try 'kubectl exec " + pod.name() + " -- true'");
    }

    @Override
    public Site describe(RemoteShell shell) throws InterruptedException {
        Pod current = pod.orElseThrow();
        WorkerSize size =
                new WorkerSize(shell.number(PodTemplate.CPUS).map(Math::toIntExact), shell.number(PodTemplate.MEMORY));
        String address = current.address();
        Map<String, String> properties = new TreeMap<>(Map.of(PodExit.FILE, current.exitFile()));
        shell.number(PodTemplate.DISK).ifPresent(bytes -> properties.put(Launcher.GRANTED_DISK, bytes.toString()));
        return new Site(
                address, address, address, size, Site.drainWithin(current.terminationGrace()), false, properties);
    }

    @Override
    public Optional<MachineEnd> whyEnded(List<String> carrierErrors) throws InterruptedException {
        return pool.whyEnded(pod.orElseThrow());
    }

    @Override
    public void release() throws InterruptedException {
        pool.release(name);
    }

    @Override
    public String remedyForJava() {
        return "add --java-image " + PodTemplate.defaultImage();
    }

    @Override
    public boolean takesMoreLogins() {
        return true;
    }

    @Override
    public Optional<RemoteShell> logInAgain() throws IOException, InterruptedException {
        return pool.isGone(pod.orElseThrow()) ? Optional.empty() : Optional.of(exec("exec sh"));
    }
}
