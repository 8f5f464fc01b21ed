package dev.hypha.jobs.internal;

import java.util.List;
import java.util.Optional;

/// The ids and names by which requests mean jobs.
final class JobNames {
    private JobNames() {}

    /// The id of a submitted job. Repeating a submission gives the same id.
    static String id(JobPlan plan, String request) {
        if (!request.matches("[0-9a-z]{8,32}")) {
            throw new JobException(
                    JobException.Kind.JOB,
                    "a submission is named by 8 to 32 digits and small letters, was '" + request + "'");
        }
        return plan.name() + "-" + request;
    }

    /// The job that a submission repeats or replaces, if any.
    static Optional<JobView> earlier(List<JobView> jobs, MasterRequest.Submit submit) {
        JobPlan plan = submit.plan();
        String id = id(plan, submit.request());
        return jobs.stream()
                .filter(job -> plan.isEndless()
                        ? job.name().equals(plan.name())
                        : job.id().equals(id))
                .findFirst();
    }

    /// The job with an id; or of those with a name, the one that has not ended, and else the latest.
    static JobView find(List<JobView> jobs, String wanted) {
        return jobs.stream().filter(job -> job.id().equals(wanted)).findAny().orElseGet(() -> named(jobs, wanted));
    }

    private static JobView named(List<JobView> jobs, String name) {
        List<JobView> named =
                jobs.stream().filter(job -> job.name().equals(name)).toList();
        List<JobView> going = named.stream().filter(job -> !job.state().isEnd()).toList();
        if (going.size() > 1) {
            throw new JobException(
                    JobException.Kind.JOB,
                    "several jobs are called '" + name + "': "
                            + going.stream().map(JobView::id).toList() + "; name one by its id");
        }
        if (named.isEmpty()) {
            throw new JobException(
                    JobException.Kind.JOB, "there is no job '" + name + "'; 'hypha job ls' shows those that there are");
        }
        return going.isEmpty() ? named.getLast() : going.getFirst();
    }
}
