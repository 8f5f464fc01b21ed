package dev.hypha.durable.internal.worker;

import dev.hypha.core.internal.bridge.CodeHashes;
import dev.hypha.durable.internal.data.CodeStamp;
import dev.hypha.durable.internal.store.CodeStamps;
import dev.hypha.durable.internal.store.History;
import java.util.Optional;
import java.util.function.Supplier;

/// Decides whether a [Mismatch] blocks a run, by whether its code is that of the history. With the same code, the cause
/// is a clock, a random number or changing data, and no deployment would end the block. Used by the function's thread,
/// and by the worker's when the function has returned.
final class CodeCheck {
    private final Run run;
    private final Supplier<CodeHashes> hashes;

    /// Empty while the history is.
    private Optional<CodeStamp> stored = Optional.empty();

    private boolean isStamped;

    CodeCheck(Run run, Supplier<CodeHashes> hashes) {
        this.run = run;
        this.hashes = hashes;
    }

    /// Reads the stamp of a history that may have entries, and gives one to that of an earlier release. This precedes
    /// all writes of the run, which would look like those of the sixth release.
    Optional<CodeStamp> read(History history) {
        long seq = run.runId().seq();
        CodeStamps stamps = history.codeStamps();
        stored = stamps.of(seq);
        if (stored.isEmpty() && History.hasOperations(history.of(seq))) {
            CodeStamp first =
                    stamps.isOfSixthRelease(seq) ? CodeStamp.MIXED : CodeStamp.of(CodeStamp.Basis.INHERITED, hashes());
            var _ = stamps.put(run.runId(), first); // if this run is not the current one, its next write tells it
            stored = Optional.of(first);
        }
        return stored;
    }

    private CodeHashes hashes() {
        return run.withoutProgress(hashes);
    }

    /// Precedes an operation that no earlier run has made.
    ///
    /// @param hasRepeatedAll whether this code has shown that it could have written the history
    void beforeAdding(Parent parent, boolean hasRepeatedAll) throws InterruptedException {
        if (isStamped) {
            return;
        }
        CodeStamp due = stored.map(it -> after(it, hasRepeatedAll))
                .orElseGet(() -> CodeStamp.of(CodeStamp.Basis.BEGUN, hashes()));
        if (!stored.equals(Optional.of(due))) {
            parent.change(store -> store.history().codeStamps().put(run.runId(), due));
            stored = Optional.of(due);
        }
        isStamped = true;
    }

    private CodeStamp after(CodeStamp before, boolean hasRepeatedAll) {
        if (before.equals(CodeStamp.MIXED) || before.isOf(hashes())) {
            return before;
        }
        return hasRepeatedAll ? CodeStamp.of(before.basis(), hashes()) : CodeStamp.MIXED;
    }

    /// Whether an earlier release has begun the history.
    boolean isInherited() {
        return stored.filter(it -> it.basis() == CodeStamp.Basis.INHERITED).isPresent();
    }

    /// Returns why the run must be blocked, or warns.
    Optional<String> judge(Mismatch mismatch) {
        WorkflowRules.Replays rule = run.context().rules().replays();
        boolean blocks = switch (rule) {
            case LENIENT -> false;
            case BY_CODE -> run.context().cluster().restartCheck().isPresent() || hasChanged(mismatch);
            case STRICT -> true;
        };
        if (!blocks) {
            run.warnings().differs(run.claim(), mismatch, rule);
        }
        return Optional.of(mismatch.reason()).filter(_ -> blocks);
    }

    /// The code may have changed with the release, before the history got its stamp. Static fields may have other
    /// values at any time.
    private boolean hasChanged(Mismatch mismatch) {
        return (isInherited() ? mismatch.showsOtherCode() : hashes().readsStatics())
                || stored.filter(it -> it.isOf(hashes())).isEmpty();
    }
}
