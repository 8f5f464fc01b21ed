package dev.hypha.durable;

import dev.hypha.security.Identity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Lists, explains and controls durable calls. Thread safe. All methods throw [DurableException] if the store is
/// unavailable or the policy forbids the request, and those that change a call or a schedule if that is unknown.
public interface DurableOperator {
    /// Stands for all functions in [#pause] and [#resume].
    String ALL_FUNCTIONS = "*";

    /// Some calls.
    ///
    /// @param calls the newest first, without those that the caller may not see
    /// @param next the cursor for [CallQuery#after]; empty on the last page
    record Page(List<CallStatus> calls, Optional<String> next) {}

    /// All that operators see of a call.
    ///
    /// @param status its state, and why it waits
    /// @param options its placement, timeout, retries and priority, for people
    /// @param callers on whose behalf it runs; empty if a worker's own program has submitted it
    /// @param traceId the trace that it continues
    /// @param failure how it, or its last attempt, has failed
    /// @param crashes how many workers were lost with it since it last made progress
    /// @param steps its newest 1,000 steps, in the order of their submission
    /// @param stepCount the number of all its steps
    /// @param waits its sleeps and signals, at most 1,000
    record Details(
            CallStatus status,
            String options,
            List<String> callers,
            Optional<String> traceId,
            Optional<Problem> failure,
            int crashes,
            List<Step> steps,
            long stepCount,
            List<Wait> waits) {}

    /// A [dev.hypha.Failure] as text.
    ///
    /// @param code such as `HYP-CALL-001`
    /// @param message what has happened
    /// @param stackTrace empty unless the function threw
    record Problem(String code, String message, String stackTrace) {}

    /// A step of a call.
    ///
    /// @param name the name that its parent gave it
    /// @param status its state
    record Step(String name, CallStatus status) {}

    /// A sleep, or a signal that was awaited or sent.
    ///
    /// @param name its name
    /// @param signal false for a sleep
    /// @param until when the wait ends; empty for a signal that the call has not awaited yet
    /// @param received whether the signal has a value
    /// @param over whether the call need not wait for it any more
    record Wait(String name, boolean signal, Optional<Instant> until, boolean received, boolean over) {}

    /// What a parent has done.
    ///
    /// @param activities in the order of their beginnings; at most 1,000 steps, waits and compensations each
    /// @param now the database's time
    record Timeline(List<Activity> activities, Instant now) {}

    /// An entry of the history. A message has the name `TOPIC/KEY`.
    ///
    /// @param kind `step`, `sleep`, `signal`, `first`, `compensation`, `message`, `marker` or `cancel`
    /// @param name the name that its parent gave it
    /// @param state a [CallState] in lower case; for a wait also `received` or `over`; for a compensation that is
    ///     no call, `registered`, `withdrawn` or `unneeded`; for a message `unread`, `read`, `replied`, `refused`
    ///     or `deferred`; for a marker whose answer was no, `false`; else `recorded`
    /// @param began empty if it has not begun, or that is unknown
    /// @param ended empty if it has not ended, or that is unknown
    /// @param id that of its call
    record Activity(
            String kind,
            String name,
            String state,
            Optional<Instant> began,
            Optional<Instant> ended,
            Optional<String> id) {}

    /// The numbers of the whole store.
    ///
    /// @param calls how many calls are in each state, with all states. Steps count until they have ended
    /// @param oldestDue how long the oldest call has been ready for a worker; zero if there is none
    /// @param workers the nodes that hold a lease, in the order of their names
    /// @param now the database's time
    record Counts(Map<CallState, Long> calls, Duration oldestDue, List<String> workers, Instant now) {}

    /// A schedule.
    ///
    /// @param name its name
    /// @param expression its cron expression
    /// @param zone the id of its time zone
    /// @param function the name of the function that it runs
    /// @param next its next occurrence; in the past while the last run has not ended, or a pause skips it
    /// @param lastId the id of its last run, as long as that is stored
    record Schedule(
            String name, String expression, String zone, String function, Instant next, Optional<String> lastId) {}

    /// A [Schedule] with its pause and its owner.
    ///
    /// @param name its name
    /// @param expression its cron expression
    /// @param zone the id of its time zone
    /// @param function the name of the function that it runs
    /// @param next its next occurrence
    /// @param lastId the id of its last run, as long as that is stored
    /// @param pausedSince empty unless it is paused
    /// @param owner as in [#owners]
    record ScheduleStatus(
            String name,
            String expression,
            String zone,
            String function,
            Instant next,
            Optional<String> lastId,
            Optional<Instant> pausedSince,
            Optional<String> owner) {
        /// Adds to a schedule.
        ///
        /// @param it the schedule
        /// @param pausedSince empty unless it is paused
        /// @param owner empty if it is unknown
        /// @return the status
        public static ScheduleStatus of(Schedule it, Optional<Instant> pausedSince, Optional<String> owner) {
            return new ScheduleStatus(
                    it.name, it.expression, it.zone, it.function, it.next, it.lastId, pausedSince, owner);
        }
    }

    /// The runs of a [#backfillSchedule], the oldest first.
    ///
    /// @param submitted the ids of those that it has stored
    /// @param known the ids of those that were stored already, in whatever state; they do not run again
    record Backfill(List<String> submitted, List<String> known) {}

    /// What can be done to all calls of a [Selection].
    enum Order {
        /// See [#retry]. It is for failed and cancelled calls, and for blocked ones if the search asks for those.
        RETRY,
        /// See [#forceRetry].
        FORCE_RETRY,
        /// See [#cancel]. It is for unfinished calls and dead letters.
        CANCEL,
        /// See [#forceCancel].
        FORCE_CANCEL;

        /// Whether it runs calls again.
        ///
        /// @return false if it cancels them
        public boolean retries() {
            return this == RETRY || this == FORCE_RETRY;
        }
    }

    /// What decides who may give an order for a call.
    ///
    /// @param id its id
    /// @param function the name of its function
    /// @param owner as in [#owners]
    /// @param workflow the function of the call whose step or compensation it is
    record Candidate(String id, String function, Optional<String> owner, Optional<String> workflow) {}

    /// The calls that fitted a search when it was made.
    ///
    /// @param count how many the order is for
    /// @param token names them for [#apply], in any process. It takes about six characters for each
    /// @param forbidden those that fit too, and that the caller may see but not change
    /// @param more whether further calls fit, for which there was no room
    record Selection(int count, String token, List<Candidate> forbidden, boolean more) {}

    /// What an order has done to a [Selection].
    ///
    /// @param changed the ids of the calls that it has retried or cancelled
    /// @param skipped how many had changed since they were selected, such as by an earlier run of this order
    /// @param refused the reasons by the ids of the others
    record Applied(List<String> changed, int skipped, Map<String, String> refused) {}

    /// Returns a view whose requests need the permissions of a user in addition to those of this node.
    ///
    /// @param user the user
    /// @return the view
    DurableOperator onBehalfOf(Identity user);

    /// Lists calls.
    ///
    /// @param query which ones
    /// @return one page
    Page list(CallQuery query);

    /// Lists calls and steps. A page that has read past many other calls ends early, and may be empty, with a cursor.
    ///
    /// @param search which ones
    /// @return one page
    /// @throws DurableException if its parent is unknown
    default Page search(CallSearch search) {
        throw new UnsupportedOperationException("search");
    }

    /// Counts the calls of a search, whatever the size of its page. It reads each of them.
    ///
    /// @param search which ones
    /// @return how many of them the caller may see
    default long count(CallSearch search) {
        throw new UnsupportedOperationException("count");
    }

    /// Finds the calls of a search for which the caller may give an order. It changes and stores nothing.
    ///
    /// @param search which ones; the size of its page has no effect
    /// @param order what is to be done
    /// @param most how many calls at most; the first ones of the search are taken
    /// @param allowed narrows the caller's rights, such as to those of a user
    /// @return them, for [#apply]
    default Selection select(CallSearch search, Order order, int most, Predicate<Candidate> allowed) {
        throw new UnsupportedOperationException("select");
    }

    /// Retries or cancels the calls of a selection, the oldest first. One that is refused does not stop the others.
    ///
    /// A call that had ended is skipped if it was retried, cancelled or deleted since, also if it has failed again.
    /// One that had not ended is skipped if it has now. So it is safe to repeat this after an error.
    ///
    /// @param order the one for which they were selected
    /// @param token [Selection#token]
    /// @param allowed as for [#select]; rights are checked again
    /// @return what was done
    default Applied apply(Order order, String token, Predicate<Candidate> allowed) {
        throw new UnsupportedOperationException("apply");
    }

    /// Names the owners of calls: the identities that have submitted them, or taken them over.
    ///
    /// @param ids those of calls or steps
    /// @return URIs by id. It lacks the calls that are unknown or hidden from the caller, and those that a
    ///     worker's own program has submitted without a certificate or with a release that stored no owner
    default Map<String, String> owners(List<String> ids) {
        return Map.of();
    }

    /// Makes the caller the owner of a call, and of its steps and compensations. From their next starts they run with
    /// the caller's rights. It retries nothing.
    ///
    /// @param id the call
    default void takeOver(String id) {
        throw new UnsupportedOperationException("takeOver");
    }

    /// Describes a call or a step.
    ///
    /// @param id its id
    /// @return empty if the id is unknown
    Optional<Details> describe(String id);

    /// Lists the signals and topics that a call waits for, and the signals that it could not read and takes again.
    ///
    /// @param id the call
    /// @return no steps. It lacks the waits of a call that does other work meanwhile, and is empty if only workers
    ///     of a release that cannot tell are there
    default List<Event> awaited(String id) {
        return List.of();
    }

    /// Shows the arguments of a call. This needs a rule with `shows`, and a worker that has the function.
    ///
    /// @param id the call
    /// @return a JSON object with the names of the parameters, for people; its form may change
    default String arguments(String id) {
        throw new UnsupportedOperationException("arguments");
    }

    /// Shows the result of a call, like [#arguments].
    ///
    /// @param id the call
    /// @return JSON; empty unless it has succeeded
    default Optional<String> result(String id) {
        throw new UnsupportedOperationException("result");
    }

    /// Lists the steps, waits and compensations of a call with their times.
    ///
    /// @param id the call
    /// @return them
    default Timeline timeline(String id) {
        throw new UnsupportedOperationException("timeline");
    }

    /// Names who has sent each signal of a [#timeline].
    ///
    /// @param id the call
    /// @return URIs by the names of the signals, without senders that had no identity. Those who have
    ///     passed a signal on follow in brackets
    default Map<String, String> signalSenders(String id) {
        return Map.of();
    }

    /// Copies a call with its history and all its steps, as they are at one moment. The copy contains arguments,
    /// results and messages, so this needs the right to call each of their functions.
    ///
    /// @param id the call; for a step or a compensation, the copy also has the workflows above it
    /// @return one line of JSON, which later releases can read too
    /// @throws DurableException if the id is unknown, or a worker would have to send more than 16 MiB
    default String export(String id) {
        throw new UnsupportedOperationException("export");
    }

    /// Counts the calls. In a large store the answer may be some seconds old.
    ///
    /// @return the numbers
    Counts counts();

    /// Runs a failed or cancelled call again, from its first attempt, also if its function is not idempotent.
    ///
    /// Finished steps keep their outcomes, except the one whose exception the call has let escape, and those
    /// that failed beside it. Steps that were cancelled with the call run again if that is safe. A call that is
    /// blocked is tried at once.
    ///
    /// @param id the call, or a step of a call that has failed
    /// @throws DurableException if the call has not failed, has compensations, or has acted on the failure
    void retry(String id);

    /// Like [#retry], although work may have been undone. Finished steps and compensations do not run again.
    ///
    /// @param id the call
    default void forceRetry(String id) {
        throw new UnsupportedOperationException("forceRetry");
    }

    /// Cancels a call and its steps. One that has not started ends at once. A running one is asked to stop, and may
    /// still succeed. A dead letter becomes cancelled, and releases its key.
    ///
    /// @param id the call
    /// @return false if it had already succeeded or been cancelled, or has called [Durable#refuseCancel]
    boolean cancel(String id);

    /// Like [#cancel], also after [Durable#refuseCancel]. A parent that is not in memory ends without running
    /// again.
    ///
    /// @param id the call
    /// @return false if it had already succeeded or been cancelled
    default boolean forceCancel(String id) {
        throw new UnsupportedOperationException("forceCancel");
    }

    /// Moves a call: see [Submitter#reschedule].
    ///
    /// @param id the call
    /// @param time when it may start
    /// @return false if it has started, or failed
    default boolean reschedule(String id, Instant time) {
        throw new UnsupportedOperationException("reschedule");
    }

    /// Sends a message whose value is JSON: see [Submitter#send].
    ///
    /// @param id the call
    /// @param topic what the call receives
    /// @param key tells it from the other messages of the topic
    /// @param json one value other than `null`
    /// @return whether this is the value of its key
    default boolean send(String id, String topic, String key, String json) {
        throw new UnsupportedOperationException("send");
    }

    /// Sends a message whose value is JSON, and waits for the reply: see [Durable#ask].
    ///
    /// @param id the call
    /// @param topic what the call receives
    /// @param key tells it from the other messages of the topic
    /// @param json one value other than `null`
    /// @param timeout how long to wait at most
    /// @return the JSON of the reply; empty if none came in time
    /// @throws InterruptedException if interrupted while waiting
    default Optional<String> ask(String id, String topic, String key, String json, Duration timeout)
            throws InterruptedException {
        throw new UnsupportedOperationException("ask");
    }

    /// Reads the values of [Durable#publish], without waking their workflow.
    ///
    /// @param id the call
    /// @return their JSON by their names, in order
    default Map<String, String> published(String id) {
        throw new UnsupportedOperationException("published");
    }

    /// Deletes a call that has ended, with its steps. Its id is free afterwards. Its compensations still run, and the
    /// next call of its ordered key waits for them.
    ///
    /// @param id the call, or a step of a call that has failed
    /// @throws DurableException if the call has not ended
    void delete(String id);

    /// Sends a signal whose value is JSON: see [Submitter#signal].
    ///
    /// @param id the call
    /// @param name the name that the call awaits
    /// @param json one value other than `null`
    /// @return whether this is the value that counts
    boolean signal(String id, String name, String json);

    /// Stops starting the calls of a function, on all workers and also after restarts. Running calls continue.
    ///
    /// @param function its name, or [#ALL_FUNCTIONS]
    /// @return false if it was already paused
    boolean pause(String function);

    /// Ends a [#pause].
    ///
    /// @param function the same text as for the pause
    /// @return false if it was not paused
    boolean resume(String function);

    /// Lists what is paused.
    ///
    /// @return names of functions, and perhaps [#ALL_FUNCTIONS], in order
    List<String> paused();

    /// Lists the schedules that the caller may see.
    ///
    /// @return in the order of their names
    List<Schedule> schedules();

    /// Lists the same schedules with their pauses and owners.
    ///
    /// @return in the order of their names
    default List<ScheduleStatus> scheduleStatuses() {
        Map<String, Instant> paused = pausedSchedules();
        return schedules().stream()
                .map(it -> ScheduleStatus.of(it, Optional.ofNullable(paused.get(it.name())), Optional.empty()))
                .toList();
    }

    /// Makes the caller the owner of a schedule, and of its runs that have not started. A program that defines the
    /// schedule again becomes its owner, if it may replace it.
    ///
    /// @param name the schedule
    default void takeOverSchedule(String name) {
        throw new UnsupportedOperationException("takeOverSchedule");
    }

    /// Lists the schedules that [#pauseSchedule] has paused.
    ///
    /// @return when each was paused, by their names, in order; empty if only workers of a release without
    ///     such pauses can be asked
    default Map<String, Instant> pausedSchedules() {
        return Map.of();
    }

    /// Stops the occurrences and the backfills of a schedule, also after restarts and when it is defined again. A run
    /// that it has already submitted goes on, even if no worker has begun it; [#cancel] ends that one. Other calls
    /// of its function are not affected.
    ///
    /// @param name the schedule
    /// @return false if it was already paused
    default boolean pauseSchedule(String name) {
        throw new UnsupportedOperationException("pauseSchedule");
    }

    /// Ends a [#pauseSchedule]. The occurrences until now are skipped; [#backfillSchedule] makes up for them.
    ///
    /// @param name the schedule
    /// @return false if it was not paused
    default boolean resumeSchedule(String name) {
        throw new UnsupportedOperationException("resumeSchedule");
    }

    /// Runs a schedule once now, also while it is paused. Its next occurrence stays. Each request is another run, so
    /// after an error look at [Schedule#lastId] before you repeat it.
    ///
    /// @param name the schedule
    /// @return the id of the run, whose [Durable#due] is the present time
    /// @throws DurableException if another run of the schedule has not ended
    default String triggerSchedule(String name) {
        throw new UnsupportedOperationException("triggerSchedule");
    }

    /// Runs the past occurrences of a schedule between two times: one at a time, the oldest first, and in turns with
    /// those that come due. Each finds its time in [Durable#due]. One that fails does not stop the others.
    ///
    /// An occurrence whose run is still stored does not run again, so it is safe to repeat the request within the
    /// retention.
    ///
    /// @param name the schedule
    /// @param from the first time, inclusive
    /// @param to the last time, inclusive; one in the future counts as now
    /// @return the ids of the runs, which have not ended yet
    /// @throws DurableException if there are more than 1,000 occurrences, or fewer with large arguments;
    ///     then none is stored
    default Backfill backfillSchedule(String name, Instant from, Instant to) {
        throw new UnsupportedOperationException("backfillSchedule");
    }

    /// Removes a schedule with its pause, and cancels the waiting runs of its backfills. A run that is under way
    /// continues. A program that defines the schedule at its start brings it back.
    ///
    /// @param name the schedule
    default void removeSchedule(String name) {
        throw new UnsupportedOperationException("removeSchedule");
    }

    /// Lists the limits.
    ///
    /// @return by their names, in order
    Map<String, Limit> limits();
}
