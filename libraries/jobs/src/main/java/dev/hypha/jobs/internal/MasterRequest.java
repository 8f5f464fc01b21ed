package dev.hypha.jobs.internal;

import dev.hypha.NodeId;
import java.util.List;

/// A request to a [MasterTask]. Every request may be repeated after an answer was lost; repeating it has no further
/// effect. Nodes send requests in the messages of a [JobKind].
public sealed interface MasterRequest {
    /// Asks whether the node leads.
    record Who() implements MasterRequest {}

    /// Runs a job.
    ///
    /// @param request a unique name of this submission; repeating it under the same name means the same job
    /// @param plan the job
    record Submit(String request, JobPlan plan) implements MasterRequest {}

    /// Pauses, resumes or cancels a job.
    ///
    /// @param job its id, or its name if no other running job has it
    /// @param change the requested change
    record Change(String job, JobChange change) implements MasterRequest {}

    /// Makes the caller the owner of a job.
    ///
    /// @param job its id or name
    record TakeOver(String job) implements MasterRequest {}

    /// Asks for the status of jobs.
    ///
    /// @param job an id or a name; empty for all jobs
    record Jobs(String job) implements MasterRequest {}

    /// Asks for a job's log.
    ///
    /// @param job its id or name
    /// @param from the number of the first line to return, from 0
    record Logs(String job, long from) implements MasterRequest {}

    /// Asks for the nodes that can run workers.
    record Workers() implements MasterRequest {}

    /// Registers a node that can run workers. This is also its heartbeat.
    ///
    /// @param node the node
    /// @param slots the number of workers that it can run
    record Register(NodeId node, int slots) implements MasterRequest {}

    /// Reports that a node runs no more workers.
    ///
    /// @param node the node
    record Leave(NodeId node) implements MasterRequest {}

    /// Requests slots for a driver's execution. The slots of its previous execution become free.
    ///
    /// @param of the driver
    /// @param execution the execution
    /// @param wanted the number of slots
    /// @param perNode the maximum number of slots on one node
    /// @param candidates the nodes that are suitable
    /// @param waits whether to wait for all wanted slots while candidates may register soon
    record Allocate(DriverId of, int execution, int wanted, int perNode, List<NodeId> candidates, boolean waits)
            implements MasterRequest {
        /// Copies the list.
        public Allocate {
            candidates = List.copyOf(candidates);
        }
    }

    /// Reports a driver's progress, and that it is alive.
    ///
    /// @param of the driver
    /// @param plan the job, for a master that has lost its record
    /// @param execution the current execution
    /// @param news the job's progress
    /// @param lines the lines of the job's log since the last report
    /// @param from the number of the first of those lines, from 0 for each driver
    /// @param order the last order that the driver received, for a master that has lost the job's record
    /// @param owner the job's owner, for such a master too
    record Report(
            DriverId of,
            JobPlan plan,
            int execution,
            JobNews news,
            List<String> lines,
            long from,
            DriverOrder order,
            List<String> owner)
            implements MasterRequest {
        /// Copies the list.
        public Report {
            lines = List.copyOf(lines);
            owner = owner == null ? List.of() : List.copyOf(owner); // earlier releases have none
        }
    }

    /// Reports that a driver has ended.
    ///
    /// @param of the driver
    /// @param end the job's outcome
    record Ended(DriverId of, JobEnding end) implements MasterRequest {}
}
