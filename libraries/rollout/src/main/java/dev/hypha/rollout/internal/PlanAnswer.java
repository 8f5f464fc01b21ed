package dev.hypha.rollout.internal;

import dev.hypha.coordination.CoordinationException;
import dev.hypha.rollout.RolloutException;
import java.util.Optional;

/// The answer of a worker, as JSON. Refusals are results, so that they do not count as failures of its function.
///
/// @param format 1
/// @param result JSON, or the message of the refusal without its code
public record PlanAnswer(
        int format,
        String result,
        Optional<RolloutException.Kind> refusal,
        Optional<CoordinationException.Kind> trouble) {
    /// Computes a result as JSON.
    @FunctionalInterface
    public interface Work {
        String run() throws InterruptedException;
    }

    public static PlanAnswer of(Work work) throws InterruptedException {
        try {
            return new PlanAnswer(1, work.run(), Optional.empty(), Optional.empty());
        } catch (RolloutException e) {
            return new PlanAnswer(1, withoutCode(e), Optional.of(e.kind()), Optional.empty());
        } catch (CoordinationException e) {
            return new PlanAnswer(1, withoutCode(e), Optional.empty(), Optional.of(e.kind()));
        }
    }

    private static String withoutCode(RuntimeException e) {
        return String.valueOf(e.getMessage()).replaceFirst("^\\S+ ", "");
    }

    /// Returns the result, or throws what the worker has caught.
    public String orThrow() {
        if (refusal.isPresent()) {
            throw refusal.get().because(result);
        } else if (trouble.isPresent()) {
            throw new CoordinationException(trouble.get(), result);
        }
        return result;
    }
}
