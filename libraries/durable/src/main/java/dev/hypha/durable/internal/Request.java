package dev.hypha.durable.internal;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.hypha.durable.CallQuery;
import dev.hypha.durable.CallSearch;
import dev.hypha.durable.CallStatus;
import dev.hypha.durable.Cron;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.Event;
import dev.hypha.durable.Limit;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.Json;
import dev.hypha.durable.internal.data.Mark;
import dev.hypha.durable.internal.data.NewCall;
import dev.hypha.durable.internal.data.Timing;
import dev.hypha.durable.internal.store.Inbox;
import dev.hypha.durable.internal.store.Queries;
import dev.hypha.durable.internal.store.Replies;
import dev.hypha.durable.internal.store.Submissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;

/// What a node asks of the store, itself or through a worker. The names of the types and their components go over the
/// network.
///
/// @param <T> the answer
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "ask")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Request.Submit.class, name = "submit"),
    @JsonSubTypes.Type(value = Request.Find.class, name = "find"),
    @JsonSubTypes.Type(value = Request.ReadEnding.class, name = "ending"),
    @JsonSubTypes.Type(value = Request.Unfinished.class, name = "unfinished"),
    @JsonSubTypes.Type(value = Request.Status.class, name = "status"),
    @JsonSubTypes.Type(value = Request.Describe.class, name = "describe"),
    @JsonSubTypes.Type(value = Request.ListCalls.class, name = "list"),
    @JsonSubTypes.Type(value = Request.Count.class, name = "count"),
    @JsonSubTypes.Type(value = Request.ListRules.class, name = "rules"),
    @JsonSubTypes.Type(value = Request.StoreId.class, name = "store"),
    @JsonSubTypes.Type(value = Request.Cancel.class, name = "cancel"),
    @JsonSubTypes.Type(value = Request.Retry.class, name = "retry"),
    @JsonSubTypes.Type(value = Request.Delete.class, name = "delete"),
    @JsonSubTypes.Type(value = Request.Signal.class, name = "signal"),
    @JsonSubTypes.Type(value = Request.Pause.class, name = "pause"),
    @JsonSubTypes.Type(value = Request.DefineLimit.class, name = "limit"),
    @JsonSubTypes.Type(value = Request.DefineSchedule.class, name = "schedule"),
    @JsonSubTypes.Type(value = Request.Unschedule.class, name = "unschedule"),
    @JsonSubTypes.Type(value = Request.ForceCancel.class, name = "force-cancel"),
    @JsonSubTypes.Type(value = Request.ForceRetry.class, name = "force-retry"),
    @JsonSubTypes.Type(value = Request.Send.class, name = "send"),
    @JsonSubTypes.Type(value = Request.Reschedule.class, name = "reschedule"),
    @JsonSubTypes.Type(value = Request.ReadTimeline.class, name = "timeline"),
    @JsonSubTypes.Type(value = Request.SendOrStart.class, name = "send-or-start"),
    @JsonSubTypes.Type(value = Request.Ask.class, name = "ask"),
    @JsonSubTypes.Type(value = Request.ReadReply.class, name = "reply"),
    @JsonSubTypes.Type(value = Request.ReadPublished.class, name = "published"),
    @JsonSubTypes.Type(value = Request.PauseSchedule.class, name = "pause-schedule"),
    @JsonSubTypes.Type(value = Request.ListPausedSchedules.class, name = "paused-schedules"),
    @JsonSubTypes.Type(value = Request.TriggerSchedule.class, name = "trigger-schedule"),
    @JsonSubTypes.Type(value = Request.BackfillSchedule.class, name = "backfill-schedule"),
    @JsonSubTypes.Type(value = Request.RemoveSchedule.class, name = "remove-schedule"),
    @JsonSubTypes.Type(value = Request.ReadExport.class, name = "export"),
    @JsonSubTypes.Type(value = Request.ReadOwners.class, name = "owners"),
    @JsonSubTypes.Type(value = Request.ReadSenders.class, name = "signal-senders"),
    @JsonSubTypes.Type(value = Request.ListSchedules.class, name = "schedule-statuses"),
    @JsonSubTypes.Type(value = Request.TakeOver.class, name = "take-over"),
    @JsonSubTypes.Type(value = Request.TakeOverSchedule.class, name = "take-over-schedule"),
    @JsonSubTypes.Type(value = Request.Search.class, name = "search"),
    @JsonSubTypes.Type(value = Request.Select.class, name = "select"),
    @JsonSubTypes.Type(value = Request.NameSelected.class, name = "name-selected"),
    @JsonSubTypes.Type(value = Request.ChangeSelected.class, name = "change-selected"),
    @JsonSubTypes.Type(value = Request.ReadAwaited.class, name = "awaited"),
    @JsonSubTypes.Type(value = Request.ShowArguments.class, name = "arguments"),
    @JsonSubTypes.Type(value = Request.ShowResult.class, name = "result")
})
sealed interface Request<T> {
    /// Carries the request out.
    T at(Desk desk);

    /// Whether another worker may get it when its answer was lost.
    default boolean repeatable() {
        return switch (this) {
            case Retry _, ForceRetry _, Delete _, TriggerSchedule _, RemoveSchedule _ -> false;
            default -> true;
        };
    }

    /// Whether it would get another answer or undo a later change, if it were carried out twice. Submissions, signals
    /// and messages are known by their ids.
    @JsonIgnore
    default boolean isOrder() {
        return switch (this) {
            case Submit _, Signal _, Send _, SendOrStart _, Ask _ -> false;
            default -> effect() != Effect.READS;
        };
    }

    /// What a request does to the store.
    enum Effect {
        READS,
        /// It changes a call, as a part of the application's transaction.
        JOINS,
        /// It commits by itself, as its caller may wait for what follows.
        COMMITS
    }

    default Effect effect() {
        return switch (this) {
            case Submit _, Signal _, Send _, SendOrStart _, Cancel _, ForceCancel _, Delete _, Reschedule _ ->
                Effect.JOINS;
            case Ask _, Retry _, ForceRetry _, Pause _, DefineLimit _, DefineSchedule _, Unschedule _ -> Effect.COMMITS;
            case PauseSchedule _, TriggerSchedule _, BackfillSchedule _, RemoveSchedule _ -> Effect.COMMITS;
            case TakeOver _, TakeOverSchedule _, ChangeSelected _ -> Effect.COMMITS;
            case Search _, Select _, NameSelected _, ReadAwaited _, ShowArguments _, ShowResult _ -> Effect.READS;
            case Find _,
                    ReadEnding _,
                    Unfinished _,
                    Status _,
                    Describe _,
                    ReadTimeline _,
                    ReadExport _,
                    ReadReply _,
                    ReadPublished _,
                    ListCalls _,
                    Count _,
                    ListRules _,
                    ListPausedSchedules _,
                    ListSchedules _,
                    ReadOwners _,
                    ReadSenders _,
                    StoreId _ -> Effect.READS;
        };
    }

    /// By what a parent finds the answer of an earlier run, so these texts are part of the format. They have nothing
    /// that may differ between runs, such as a trace or the order of a set.
    default String subject() {
        return switch (this) {
            case Submit it -> "the submission of '" + it.call.id() + "'";
            case Signal it -> "the signal '" + it.name + "' to '" + it.id + "'";
            case Send it -> "the message '" + it.key + "' of '" + it.topic + "' to '" + it.id + "'";
            case SendOrStart it -> new Send(it.call.id(), it.message.topic(), it.message.key(), "").subject();
            case Ask it -> new Send(it.id, it.message.topic(), it.message.key(), "").subject();
            case Reschedule it -> "the new time of '" + it.id + "'";
            case DefineSchedule it -> "the schedule '" + it.name + "'";
            case BackfillSchedule it -> "the backfill of '" + it.name + "'";
            case ListCalls it -> "the list " + new TreeSet<>(it.query.states()) + Json.write(it.query.in());
            case Status it when it.seq.isPresent() -> new Status(it.id, OptionalLong.empty()).subject();
            case Cancel it when it.seq.isPresent() -> new Cancel(it.id, OptionalLong.empty()).subject();
            case Retry it when it.seq.isPresent() -> new Retry(it.id, OptionalLong.empty()).subject();
            default -> "the request " + Json.write(this);
        };
    }

    record Submit(NewCall call) implements Request<Submissions.Stored> {
        @Override
        public Submissions.Stored at(Desk desk) {
            return desk.submit(call);
        }
    }

    record Find(String id) implements Request<Submissions.Stored> {
        @Override
        public Submissions.Stored at(Desk desk) {
            return desk.find(id);
        }
    }

    record ReadEnding(long seq, String id) implements Request<Queries.Ending> {
        @Override
        public Queries.Ending at(Desk desk) {
            return desk.ending(seq, id);
        }
    }

    record Numbers(List<Long> seqs) {}

    record Unfinished(List<Long> seqs) implements Request<Numbers> {
        @Override
        public Numbers at(Desk desk) {
            return new Numbers(desk.store().queries().unfinished(seqs));
        }
    }

    record Status(
            String id,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) OptionalLong seq) implements Request<CallStatus> {
        @Override
        public CallStatus at(Desk desk) {
            return new Inspector(desk).status(desk.row(id, seq));
        }
    }

    record Describe(String id) implements Request<DurableOperator.Details> {
        @Override
        public DurableOperator.Details at(Desk desk) {
            return new Inspector(desk).describe(id);
        }
    }

    record ListCalls(CallQuery query) implements Request<DurableOperator.Page> {
        @Override
        public DurableOperator.Page at(Desk desk) {
            return new Listing(desk).page(query);
        }
    }

    record Count() implements Request<DurableOperator.Counts> {
        @Override
        public DurableOperator.Counts at(Desk desk) {
            return new Inspector(desk).counts();
        }
    }

    record Rules(List<String> paused, List<DurableOperator.Schedule> schedules, Map<String, Limit> limits) {}

    record ListRules() implements Request<Rules> {
        @Override
        public Rules at(Desk desk) {
            return new ScheduleDesk(desk).rules();
        }
    }

    record StoreId() implements Request<String> {
        @Override
        public String at(Desk desk) {
            return desk.store().id();
        }
    }

    record Cancel(
            String id,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) OptionalLong seq) implements Request<Boolean> {
        @Override
        public Boolean at(Desk desk) {
            return desk.cancel(desk.row(id, seq), false);
        }
    }

    record Retry(
            String id,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) OptionalLong seq) implements Request<Boolean> {
        @Override
        public Boolean at(Desk desk) {
            desk.retry(desk.row(id, seq), false);
            return true;
        }
    }

    record Delete(String id) implements Request<Boolean> {
        @Override
        public Boolean at(Desk desk) {
            desk.delete(id);
            return true;
        }
    }

    record Signal(String id, String name, String json) implements Request<Boolean> {
        @Override
        public Boolean at(Desk desk) {
            return desk.signal(id, name, json);
        }
    }

    record Pause(String function, boolean paused) implements Request<Boolean> {
        @Override
        public Boolean at(Desk desk) {
            return desk.pause(function, paused);
        }
    }

    record DefineLimit(String name, Limit limit) implements Request<Boolean> {
        @Override
        public Boolean at(Desk desk) {
            desk.limit(name, limit);
            return true;
        }
    }

    record DefineSchedule(String name, Cron cron, EncodedCall call) implements Request<Boolean> {
        @Override
        public Boolean at(Desk desk) {
            new ScheduleDesk(desk).define(name, cron, call);
            return true;
        }
    }

    record Unschedule(String name) implements Request<Boolean> {
        @Override
        public Boolean at(Desk desk) {
            return new ScheduleDesk(desk).unschedule(name);
        }
    }

    record ForceCancel(String id) implements Request<Boolean> {
        @Override
        public Boolean at(Desk desk) {
            return desk.cancel(desk.row(id), true);
        }
    }

    record ForceRetry(String id) implements Request<Boolean> {
        @Override
        public Boolean at(Desk desk) {
            desk.retry(desk.row(id), true);
            return true;
        }
    }

    record Send(String id, String topic, String key, String json) implements Request<Boolean> {
        @Override
        public Boolean at(Desk desk) {
            return desk.send(id, new Inbox.Sent(topic, key, json));
        }
    }

    record Reschedule(String id, Timing timing) implements Request<Boolean> {
        @Override
        public Boolean at(Desk desk) {
            return desk.reschedule(id, timing);
        }
    }

    record ReadTimeline(String id) implements Request<DurableOperator.Timeline> {
        @Override
        public DurableOperator.Timeline at(Desk desk) {
            return new Inspector(desk).timeline(id);
        }
    }

    record ReadExport(String id, int lengthMax) implements Request<String> {
        @Override
        public String at(Desk desk) {
            return desk.export(id).write(lengthMax);
        }
    }

    record SendOrStart(NewCall call, Inbox.Sent message) implements Request<Boolean> {
        @Override
        public Boolean at(Desk desk) {
            return desk.sendOrStart(call, message);
        }
    }

    record Ask(String id, Inbox.Sent message) implements Request<Boolean> {
        @Override
        public Boolean at(Desk desk) {
            return desk.ask(id, message);
        }
    }

    record ReadReply(String id, String topic, String key) implements Request<Replies.Reply> {
        @Override
        public Replies.Reply at(Desk desk) {
            return desk.reply(id, topic, key);
        }
    }

    record ReadPublished(String id, Optional<String> name) implements Request<Published> {
        @Override
        public Published at(Desk desk) {
            return new Published(new Inspector(desk).published(id, name));
        }
    }

    record Published(Map<String, String> values) {}

    record PauseSchedule(String name, boolean paused) implements Request<Boolean> {
        @Override
        public Boolean at(Desk desk) {
            return paused ? new ScheduleDesk(desk).pause(name) : new ScheduleDesk(desk).resume(name);
        }
    }

    record PausedSchedules(Map<String, Instant> since) {}

    record ListPausedSchedules() implements Request<PausedSchedules> {
        @Override
        public PausedSchedules at(Desk desk) {
            return new PausedSchedules(new ScheduleDesk(desk).paused());
        }
    }

    record TriggerSchedule(String name) implements Request<String> {
        @Override
        public String at(Desk desk) {
            return new ScheduleDesk(desk).trigger(name);
        }
    }

    record BackfillSchedule(String name, Instant from, Instant to) implements Request<DurableOperator.Backfill> {
        @Override
        public DurableOperator.Backfill at(Desk desk) {
            return new ScheduleDesk(desk).backfill(name, from, to);
        }
    }

    record RemoveSchedule(String name) implements Request<Boolean> {
        @Override
        public Boolean at(Desk desk) {
            new ScheduleDesk(desk).remove(name);
            return true;
        }
    }

    record Identities(Map<String, String> uris) {}

    record ReadOwners(List<String> ids) implements Request<Identities> {
        static final int IDS_MAX = 1_000;

        @Override
        public Identities at(Desk desk) {
            return new Identities(new Listing(desk).owners(ids));
        }
    }

    record ReadSenders(String id) implements Request<Identities> {
        @Override
        public Identities at(Desk desk) {
            return new Identities(new Inspector(desk).signalSenders(id));
        }
    }

    record ScheduleStatuses(List<DurableOperator.ScheduleStatus> schedules) {}

    record ListSchedules() implements Request<ScheduleStatuses> {
        @Override
        public ScheduleStatuses at(Desk desk) {
            return new ScheduleStatuses(new ScheduleDesk(desk).statuses());
        }
    }

    record TakeOver(String id) implements Request<Boolean> {
        @Override
        public Boolean at(Desk desk) {
            desk.takeOver(desk.row(id));
            return true;
        }
    }

    record TakeOverSchedule(String name) implements Request<Boolean> {
        @Override
        public Boolean at(Desk desk) {
            new ScheduleDesk(desk).takeOver(name);
            return true;
        }
    }

    record Search(CallSearch search) implements Request<DurableOperator.Page> {
        @Override
        public DurableOperator.Page at(Desk desk) {
            return new SearchDesk(desk).page(search);
        }
    }

    record Select(CallSearch search, Optional<DurableOperator.Order> order) implements Request<SelectionDesk.Batch> {
        @Override
        public SelectionDesk.Batch at(Desk desk) {
            return new SelectionDesk(desk).select(search, order);
        }
    }

    record NameSelected(List<Mark> marks) implements Request<SelectionDesk.Batch> {
        @Override
        public SelectionDesk.Batch at(Desk desk) {
            return new SelectionDesk(desk).name(marks);
        }
    }

    record ChangeSelected(DurableOperator.Order order, List<Mark> marks) implements Request<SelectionDesk.Done> {
        @Override
        public SelectionDesk.Done at(Desk desk) {
            return new SelectionDesk(desk).give(order, marks);
        }
    }

    record Events(List<Event> events) {}

    record ReadAwaited(String id) implements Request<Events> {
        @Override
        public Events at(Desk desk) {
            return new Events(desk.store()
                    .queries()
                    .awaited(new Inspector(desk).visible(id).seq()));
        }
    }

    record ShowArguments(String id) implements Request<ValueDesk.Shown> {
        @Override
        public ValueDesk.Shown at(Desk desk) {
            return new ValueDesk(desk).arguments(id);
        }
    }

    record ShowResult(String id) implements Request<ValueDesk.Shown> {
        @Override
        public ValueDesk.Shown at(Desk desk) {
            return new ValueDesk(desk).result(id);
        }
    }
}
