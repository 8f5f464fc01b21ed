package dev.hypha.jobs.internal;

import dev.hypha.NodeId;
import java.util.List;
import java.util.Optional;

/// An answer of a [MasterTask].
public sealed interface MasterAnswer {
    /// The node has no master.
    ///
    /// @param attends the settings with which the node would start a new master, if it registers with masters
    record Elsewhere(Optional<StoreSettings> attends) implements MasterAnswer {
        /// The answer of a node that has no such settings either.
        static final Elsewhere UNATTENDED = new Elsewhere(Optional.empty());
    }

    /// The node has a master.
    ///
    /// @param term its term; the master with the larger term leads
    /// @param settings the store of its records; a master with permanent records leads before one without
    record Leading(long term, StoreSettings settings) implements MasterAnswer {}

    /// The request is refused.
    ///
    /// @param message the reason, with a code
    record Refused(String message) implements MasterAnswer {}

    /// The status of some jobs.
    ///
    /// @param jobs the jobs, in the order of their submission
    record Jobs(List<JobView> jobs) implements MasterAnswer {
        /// Copies the list.
        public Jobs {
            jobs = List.copyOf(jobs);
        }
    }

    /// A part of a job's log.
    ///
    /// @param lines the lines
    /// @param next the number of the line after them
    record Lines(List<String> lines, long next) implements MasterAnswer {
        /// Copies the list.
        public Lines {
            lines = List.copyOf(lines);
        }
    }

    /// The nodes that can run workers.
    ///
    /// @param nodes the nodes, by name
    record Workers(List<NodeSlots> nodes) implements MasterAnswer {
        /// Copies the list.
        public Workers {
            nodes = List.copyOf(nodes);
        }
    }

    /// Slots for an execution.
    ///
    /// @param nodes the node of each worker; empty if the driver has to ask again
    /// @param capacity the number of slots if all were free
    record Slots(List<NodeId> nodes, int capacity) implements MasterAnswer {
        /// Copies the list.
        public Slots {
            nodes = List.copyOf(nodes);
        }
    }

    /// The report was recorded, and the node or driver receives an order.
    ///
    /// @param order the order
    /// @param owner for a driver, the owner of its job
    record Noted(DriverOrder order, List<String> owner) implements MasterAnswer {
        /// Copies the list.
        public Noted {
            owner = owner == null ? List.of() : List.copyOf(owner); // earlier releases have none
        }

        Noted(DriverOrder order) {
            this(order, List.of());
        }
    }
}
