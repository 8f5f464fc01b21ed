package dev.hypha.cli.internal.run;

import dev.hypha.cli.internal.run.program.MainMethod;
import dev.hypha.cli.internal.run.program.Program;
import dev.hypha.cli.internal.run.report.Messages;
import dev.hypha.cli.internal.run.report.Summary;
import dev.hypha.cli.internal.run.worker.RunPolicy;
import dev.hypha.cli.internal.run.workers.Workers;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.Console;
import dev.hypha.console.Tokens;
import dev.hypha.security.SpiffeId;
import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.Launcher;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// One run: starts the workers, runs the program, and cleans up when the JVM ends.
final class Run extends Launcher {
    private static final Duration AFTER_END = Duration.ofSeconds(1);

    private final Program program;
    private final Workers workers;
    private final Messages messages;
    private final Summary summary = new Summary();
    private final Set<ClusterRuntime> openClients = ConcurrentHashMap.newKeySet();
    private volatile boolean wasOpened;
    private volatile boolean hasReturned;

    Run(Program program, Workers workers, Messages messages) {
        this.program = program;
        this.workers = workers;
        this.messages = messages;
    }

    /// Returns the program's exit code, unless the program exits by itself.
    int execute(List<String> arguments, boolean withConsole) throws IOException, InterruptedException {
        MainMethod main = MainMethod.of(program);
        // A hook, so that System.exit and Ctrl-C end a run in the same way as a return.
        Runtime.getRuntime().addShutdownHook(new Thread(this::end, "hypha-run-end"));
        workers.launch(program);
        program.install();
        workers.start(program, summary);
        if (withConsole) {
            serveConsole();
        }
        Launcher.install(this);
        summary.begin();
        hasReturned = main.run(arguments);
        return hasReturned ? 0 : 1;
    }

    /// A runtime finds its functions by the context class loader, which a thread of a pool may not have.
    @Override
    public ClusterRuntime open() {
        wasOpened = true;
        Thread thread = Thread.currentThread();
        @Nullable ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(program.classes());
        try {
            ClusterRuntime client = workers.connect(program, summary);
            openClients.add(client);
            var _ = client.left().thenRun(() -> openClients.remove(client));
            return client;
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Override
    public void countRemembered() {
        summary.countRemembered();
    }

    /// Its one user has the rights of the run, so the workers' policy alone decides.
    private void serveConsole() {
        ClusterRuntime client = workers.connect(program, summary);
        String token = Tokens.random();
        Console console = Console.builder(client)
                .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .token(client.security().self().map(SpiffeId::name).orElse("operator"), token)
                .policy(RunPolicy::get)
                .start();
        messages.say("the console is at " + console.address() + "#token=" + token);
    }

    private void end() {
        // After Ctrl-C, ending the workers loses calls, which are no failures to report.
        Optional<String> atInterruption = summary.text();
        workers.end(hasReturned);
        new BackgroundLoop("hypha-run-clients", this::failLateCalls).startAfter(AFTER_END);
        (hasReturned ? summary.text() : atInterruption).ifPresent(messages::say);
        if (hasReturned && !wasOpened) {
            messages.say(
                    "the workers got no calls, because the program did not call DistributedRuntime.open() without arguments");
        }
    }

    /// If the JVM is still there, a shutdown hook of the program may wait for workers that never come back.
    private Duration failLateCalls() {
        for (ClusterRuntime each : List.copyOf(openClients)) {
            openClients.remove(each);
            each.kill();
        }
        return AFTER_END;
    }
}
