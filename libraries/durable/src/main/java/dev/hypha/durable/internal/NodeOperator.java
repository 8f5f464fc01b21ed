package dev.hypha.durable.internal;

import dev.hypha.durable.CallQuery;
import dev.hypha.durable.CallSearch;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.Event;
import dev.hypha.durable.Limit;
import dev.hypha.durable.Start;
import dev.hypha.durable.internal.data.Signals;
import dev.hypha.durable.internal.data.Timing;
import dev.hypha.durable.internal.store.Inbox;
import dev.hypha.security.Identity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// The [DurableOperator] of a node.
///
/// @param users those whose permissions are needed in addition
record NodeOperator(DurableService service, List<Identity> users) implements DurableOperator {
    /// An answer is one string of JSON, of which Jackson reads 20 million characters.
    private static final int SENT_EXPORT_LENGTH_MAX = 16 << 20;

    private Requester requester() {
        return Requester.current(service).and(users);
    }

    @Override
    public DurableOperator onBehalfOf(Identity user) {
        return new NodeOperator(
                service, Stream.concat(users.stream(), Stream.of(user)).toList());
    }

    @Override
    public Page list(CallQuery query) {
        return requester().ask(new Request.ListCalls(query), Page.class);
    }

    @Override
    public Page search(CallSearch search) {
        return search.equals(CallSearch.of(search.query()))
                ? list(search.query()) // which workers of every release answer
                : requester().askNewer("this filter", new Request.Search(search), Page.class);
    }

    @Override
    public long count(CallSearch search) {
        return new Selections(requester()).count(search);
    }

    @Override
    public Selection select(CallSearch search, Order order, int most, Predicate<Candidate> allowed) {
        return new Selections(requester()).select(search, order, most, allowed);
    }

    @Override
    public Applied apply(Order order, String token, Predicate<Candidate> allowed) {
        return new Selections(requester()).apply(order, token, allowed);
    }

    @Override
    public List<Event> awaited(String id) {
        return askIfReadable(new Request.ReadAwaited(id), Request.Events.class)
                .map(Request.Events::events)
                .orElse(List.of());
    }

    @Override
    public String arguments(String id) {
        return shown(new Request.ShowArguments(id)).orElseThrow();
    }

    @Override
    public Optional<String> result(String id) {
        return shown(new Request.ShowResult(id));
    }

    private Optional<String> shown(Request<ValueDesk.Shown> request) {
        return requester()
                .askNewer("the view of arguments and results", request, ValueDesk.Shown.class)
                .json();
    }

    @Override
    public Optional<Details> describe(String id) {
        return requester().askIfKnown(new Request.Describe(id), Details.class);
    }

    @Override
    public Counts counts() {
        return requester().ask(new Request.Count(), Counts.class);
    }

    @Override
    public void retry(String id) {
        var _ = requester().ask(new Request.Retry(id, OptionalLong.empty()), Boolean.class);
    }

    @Override
    public boolean cancel(String id) {
        return requester().ask(new Request.Cancel(id, OptionalLong.empty()), Boolean.class);
    }

    @Override
    public void forceRetry(String id) {
        var _ = requester().ask(new Request.ForceRetry(id), Boolean.class);
    }

    @Override
    public boolean forceCancel(String id) {
        return requester().ask(new Request.ForceCancel(id), Boolean.class);
    }

    @Override
    public boolean reschedule(String id, Instant time) {
        return requester().ask(new Request.Reschedule(id, Timing.of(Start.at(time))), Boolean.class);
    }

    @Override
    public boolean send(String id, String topic, String key, String json) {
        return requester().ask(new Request.Send(id, topic, key, Signals.checked(json, topic)), Boolean.class);
    }

    @Override
    public Optional<String> ask(String id, String topic, String key, String json, Duration timeout)
            throws InterruptedException {
        return new ReplyWait(requester(), id, new Inbox.Sent(topic, key, Signals.checked(json, topic))).ask(timeout);
    }

    @Override
    public Map<String, String> published(String id) {
        return requester()
                .ask(new Request.ReadPublished(id, Optional.empty()), Request.Published.class)
                .values();
    }

    @Override
    public Timeline timeline(String id) {
        return requester().ask(new Request.ReadTimeline(id), Timeline.class);
    }

    @Override
    public String export(String id) {
        Requester requester = requester();
        int lengthMax = service.answersItself(requester.askers()) ? Integer.MAX_VALUE : SENT_EXPORT_LENGTH_MAX;
        return requester.ask(new Request.ReadExport(id, lengthMax), String.class);
    }

    @Override
    public void delete(String id) {
        var _ = requester().ask(new Request.Delete(id), Boolean.class);
    }

    @Override
    public boolean signal(String id, String name, String json) {
        return requester().ask(new Request.Signal(id, name, Signals.checked(json, name)), Boolean.class);
    }

    @Override
    public boolean pause(String function) {
        return requester().ask(new Request.Pause(function, true), Boolean.class);
    }

    @Override
    public boolean resume(String function) {
        return requester().ask(new Request.Pause(function, false), Boolean.class);
    }

    @Override
    public List<String> paused() {
        return rules().paused();
    }

    @Override
    public List<Schedule> schedules() {
        return rules().schedules();
    }

    @Override
    public Map<String, Instant> pausedSchedules() {
        return askIfReadable(new Request.ListPausedSchedules(), Request.PausedSchedules.class)
                .map(Request.PausedSchedules::since)
                .orElse(Map.of());
    }

    @Override
    public List<ScheduleStatus> scheduleStatuses() {
        return askIfReadable(new Request.ListSchedules(), Request.ScheduleStatuses.class)
                .map(Request.ScheduleStatuses::schedules)
                .orElseGet(DurableOperator.super::scheduleStatuses);
    }

    @Override
    public Map<String, String> owners(List<String> ids) {
        Map<String, String> owners = new TreeMap<>();
        ids.stream()
                .gather(Gatherers.windowFixed(Request.ReadOwners.IDS_MAX))
                .forEachOrdered(some -> owners.putAll(identities(new Request.ReadOwners(some))));
        return owners;
    }

    @Override
    public Map<String, String> signalSenders(String id) {
        return identities(new Request.ReadSenders(id));
    }

    private Map<String, String> identities(Request<Request.Identities> request) {
        return askIfReadable(request, Request.Identities.class)
                .map(Request.Identities::uris)
                .orElse(Map.of());
    }

    /// Returns empty if all workers are of a release that cannot tell, with which lists must go on working.
    private <T> Optional<T> askIfReadable(Request<T> request, Class<T> type) {
        try {
            return Optional.of(requester().ask(request, type));
        } catch (DurableException e) {
            if (e.kind() != DurableException.Kind.INVALID) {
                throw e;
            }
            return Optional.empty();
        }
    }

    @Override
    public void takeOver(String id) {
        var _ = requester().ask(new Request.TakeOver(id), Boolean.class);
    }

    @Override
    public void takeOverSchedule(String name) {
        var _ = requester().ask(new Request.TakeOverSchedule(name), Boolean.class);
    }

    @Override
    public boolean pauseSchedule(String name) {
        return requester().ask(new Request.PauseSchedule(name, true), Boolean.class);
    }

    @Override
    public boolean resumeSchedule(String name) {
        return requester().ask(new Request.PauseSchedule(name, false), Boolean.class);
    }

    @Override
    public String triggerSchedule(String name) {
        return requester().ask(new Request.TriggerSchedule(name), String.class);
    }

    @Override
    public Backfill backfillSchedule(String name, Instant from, Instant to) {
        return requester().ask(new Request.BackfillSchedule(name, from, to), Backfill.class);
    }

    @Override
    public void removeSchedule(String name) {
        var _ = requester().ask(new Request.RemoveSchedule(name), Boolean.class);
    }

    @Override
    public Map<String, Limit> limits() {
        return rules().limits();
    }

    private Request.Rules rules() {
        return requester().ask(new Request.ListRules(), Request.Rules.class);
    }
}
