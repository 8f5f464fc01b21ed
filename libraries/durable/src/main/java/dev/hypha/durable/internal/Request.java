package dev.hypha.durable.internal;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.hypha.durable.CallQuery;
import dev.hypha.durable.CallStatus;
import dev.hypha.durable.Cron;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.Limit;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.NewCall;
import dev.hypha.durable.internal.store.Queries;
import dev.hypha.durable.internal.store.Submissions;
import java.util.List;
import java.util.Map;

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
    @JsonSubTypes.Type(value = Request.Unschedule.class, name = "unschedule")
})
sealed interface Request<T> {
    /// Carries the request out.
    T at(Desk desk);

    /// Whether it may be sent again when its answer was lost.
    default boolean repeatable() {
        return true;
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

    record Status(String id) implements Request<CallStatus> {
        @Override
        public CallStatus at(Desk desk) {
            return new Inspector(desk).status(id);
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
            return new Inspector(desk).list(query);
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
            return new Inspector(desk).rules();
        }
    }

    record StoreId() implements Request<String> {
        @Override
        public String at(Desk desk) {
            return desk.store().id();
        }
    }

    record Cancel(String id) implements Request<Boolean> {
        @Override
        public Boolean at(Desk desk) {
            return desk.cancel(id);
        }
    }

    record Retry(String id) implements Request<Boolean> {
        @Override
        public Boolean at(Desk desk) {
            desk.retry(id);
            return true;
        }

        @Override
        public boolean repeatable() {
            return false;
        }
    }

    record Delete(String id) implements Request<Boolean> {
        @Override
        public Boolean at(Desk desk) {
            desk.delete(id);
            return true;
        }

        @Override
        public boolean repeatable() {
            return false;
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
            desk.schedule(name, cron, call);
            return true;
        }
    }

    record Unschedule(String name) implements Request<Boolean> {
        @Override
        public Boolean at(Desk desk) {
            return desk.unschedule(name);
        }
    }
}
