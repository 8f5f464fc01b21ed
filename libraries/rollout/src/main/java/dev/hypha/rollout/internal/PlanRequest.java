package dev.hypha.rollout.internal;

import dev.hypha.DistributedRuntime;
import dev.hypha.coordination.Coordination;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/// What a program asks about a plan. It is sent to a worker as JSON.
///
/// @param format 1
/// @param plan the text of a plan that is checked or submitted, otherwise its id
/// @param suffix the end of the id of a plan that is checked or submitted
/// @param tenants those that get the order; none for all
/// @param sender for whom it is sent
public record PlanRequest(
        int format,
        Kind kind,
        String plan,
        String suffix,
        Optional<TaskInput.Order> order,
        Set<String> tenants,
        Sender sender) {
    /// What is asked.
    public enum Kind {
        DRY_RUN,
        SUBMIT,
        ORDER,
        FORGET,
        TAKE_OVER
    }

    /// What all requests of one view of the rollouts share.
    ///
    /// @param user the identity behind the sender, which can only take rights away
    /// @param timeout for each request to coordination
    public record Sender(Optional<String> user, Optional<Duration> timeout) {
        public static final Sender ITSELF = new Sender(Optional.empty(), Optional.empty());

        /// The registers, with this timeout.
        public PlanStore planStoreOf(DistributedRuntime runtime) {
            Coordination coordination = Coordination.of(runtime);
            return new PlanStore(timeout.map(coordination::within).orElse(coordination));
        }

        public PlanRequest ofText(Kind kind, String text, String suffix) {
            return new PlanRequest(1, kind, text, suffix, Optional.empty(), Set.of(), this);
        }

        public PlanRequest about(Kind kind, String id) {
            return ofText(kind, id, "");
        }

        public PlanRequest order(String id, TaskInput.Order order, Set<String> tenants) {
            return new PlanRequest(1, Kind.ORDER, id, "", Optional.of(order), tenants, this);
        }
    }

    /// Only drivers know the application's steps and settings.
    public boolean needsDriver() {
        return kind == Kind.DRY_RUN || kind == Kind.SUBMIT;
    }
}
