package dev.hypha.testkit.internal.mix;

import dev.hypha.TaskId;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Tells the [MixHost] the events of one caller or run.
record Reporter(Plan plan, String node, String task, int attempt) {
    private static volatile @Nullable MixHost host = Optional.ofNullable(System.getenv(EventFiles.VARIABLE))
            .map(folder -> new EventFiles(Path.of(folder)))
            .orElse(null);

    static void install(MixHost installed) {
        host = installed;
    }

    static MixHost host() {
        return Objects.requireNonNull(
                host, "this JVM has no host of the mix; call MixHost.install first, or set " + EventFiles.VARIABLE);
    }

    Reporter of(TaskId id) {
        return new Reporter(plan, node, id.toString(), attempt);
    }

    void tell(CallEvent.Kind kind) {
        tell(kind, "");
    }

    void tell(CallEvent.Kind kind, String detail) {
        host().record(
                        plan.mix().seed(),
                        new CallEvent(
                                System.nanoTime(), node, plan.name(), kind, task, attempt, detail.replace('\n', ' ')));
    }

    void require(boolean holds, Invariant invariant, String otherwise) {
        if (!holds) {
            tell(CallEvent.Kind.VIOLATED, invariant + " " + otherwise);
        }
    }
}
