package dev.hypha.jobs.internal;

import dev.hypha.security.internal.rights.Action;
import dev.hypha.security.internal.rights.Owner;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Decides one request to a [Master] by the rights of its callers, and leaves out of the answer what they may not see.
final class MasterDesk {
    private final Master master;
    private final JobRequest call;
    private final JobActions actions;
    private final Instant now;

    MasterDesk(Master master, JobRequest call, Instant now) {
        this.master = master;
        this.call = call;
        this.actions = call.actions();
        this.now = now;
    }

    /// @throws JobException if the policy or the master refuses
    MasterAnswer answer(MasterRequest request) {
        return switch (request) {
            case MasterRequest.Submit submit -> submit(submit);
            case MasterRequest.Change(String wanted, JobChange change) -> {
                JobView job = find(wanted);
                call.admit(actions.change(change, job));
                yield master.on(new MasterRequest.Change(job.id(), change), now);
            }
            case MasterRequest.TakeOver(String wanted) -> {
                JobView job = find(wanted);
                Owner owner = call.admitAsOwner(actions.takeOver(job));
                yield master.on(new MasterRequest.TakeOver(job.id()), owner, now);
            }
            case MasterRequest.Jobs(String wanted) ->
                new MasterAnswer.Jobs((wanted.isEmpty() ? visible() : List.of(see(wanted)))
                        .stream().map(this::shown).toList());
            case MasterRequest.Logs(String wanted, long from) ->
                master.on(new MasterRequest.Logs(see(wanted).id(), from), now);
            case MasterRequest.Workers() -> workers((MasterAnswer.Workers) master.on(request, now));
            case MasterRequest.Who _,
                    MasterRequest.Register _,
                    MasterRequest.Leave _,
                    MasterRequest.Allocate _,
                    MasterRequest.Report _,
                    MasterRequest.Ended _ -> master.on(request, now);
        };
    }

    private MasterAnswer submit(MasterRequest.Submit submit) {
        Optional<JobView> earlier = JobNames.earlier(master.views(), submit);
        if (earlier.isEmpty() && master.isLearning(now)) { // the client asks again, and is recorded then
            return MasterAnswer.Elsewhere.UNATTENDED;
        }
        Action action = earlier.map(job -> actions.submitAgain(job, submit.plan(), call.asker()))
                .orElseGet(() -> actions.submit(JobNames.id(submit.plan(), submit.request()), submit.plan()));
        return master.on(submit, call.admitAsOwner(action), now);
    }

    private List<JobView> visible() {
        return master.views().stream()
                .filter(job -> call.allows(actions.see(job)))
                .toList();
    }

    private JobView shown(JobView job) {
        return call.allows(actions.seeOptions(job)) ? job : job.withoutOptions();
    }

    /// A name means one of the jobs that the callers see, if there is any.
    private JobView find(String wanted) {
        List<JobView> meant = master.views().stream()
                .filter(job -> job.id().equals(wanted) || job.name().equals(wanted))
                .toList();
        List<JobView> seen =
                meant.stream().filter(job -> call.allows(actions.see(job))).toList();
        return JobNames.find(seen.isEmpty() ? meant.reversed().stream().limit(1).toList() : seen, wanted);
    }

    private JobView see(String wanted) {
        JobView job = find(wanted);
        call.admit(actions.see(job));
        return job;
    }

    private MasterAnswer workers(MasterAnswer.Workers all) {
        List<String> seen = visible().stream().map(JobView::id).toList();
        return new MasterAnswer.Workers(all.nodes().stream()
                .map(it -> new NodeSlots(
                        it.node(),
                        it.size(),
                        it.used(),
                        it.jobs().stream().filter(seen::contains).toList()))
                .toList());
    }
}
