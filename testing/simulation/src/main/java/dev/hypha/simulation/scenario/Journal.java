package dev.hypha.simulation.scenario;

import dev.hypha.simulation.engine.Scheduler;
import dev.hypha.simulation.standins.Disks;
import dev.hypha.simulation.standins.Log;
import dev.hypha.testkit.internal.mix.CallEvent;
import dev.hypha.testkit.internal.mix.CallHistory;
import dev.hypha.testkit.internal.mix.Circumstances;
import dev.hypha.testkit.internal.mix.Circumstances.Trouble;
import dev.hypha.testkit.internal.mix.MixHost;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Keeps the events of the mix, and what was done to the cluster meanwhile.
final class Journal implements MixHost {
    final List<CallEvent> events = new ArrayList<>();
    final Incidents incidents = new Incidents();
    final Set<String> killed = new HashSet<>();
    final List<Ban> bans = new ArrayList<>();

    private final Scheduler scheduler = Scheduler.current();
    private int running;

    /// A time in which a process had a fence or a taint.
    record Ban(Trouble kind, String process, long fromNanos, long toNanos) {}

    /// Names the process instead of the node, and ignores the threads of a killed one, which run on in this JVM.
    @Override
    public void record(long seed, CallEvent event) {
        String process = scheduler.thread().process();
        running += event.kind() == CallEvent.Kind.STARTED ? 1 : event.kind() == CallEvent.Kind.ENDED ? -1 : 0;
        if (!killed.contains(process)) {
            events.add(new CallEvent(
                    event.nanos(), process, event.call(), event.kind(), event.task(), event.attempt(), event.detail()));
            scheduler
                    .trace()
                    .add(() -> "call " + event.call() + " " + event.describe()
                            + (event.kind() == CallEvent.Kind.SPAWNED ? " as " + event.task() : ""));
        }
    }

    @Override
    public Optional<Path> folder() {
        return Optional.of(Disks.defaultFolder());
    }

    @Override
    public void compute(Duration time) {
        scheduler.pass(time.toNanos());
    }

    @Override
    public void awaitChance(Duration time) {
        scheduler.stalls().awaitChance(time);
    }

    boolean noFunctionRuns() {
        return running == 0;
    }

    Circumstances around(CallHistory call, Map<String, CallHistory> calls) {
        Set<Trouble> troubles = incidents.touching(call, calls.values());
        if (Log.warnings().stream().anyMatch(each -> each.contains("HYP-PLACE-003"))) {
            troubles.add(Trouble.AVOIDED_NODE);
        }
        return new Circumstances(troubles, killed, Log.warnings());
    }
}
