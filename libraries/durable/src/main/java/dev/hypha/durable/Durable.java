package dev.hypha.durable;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.TaskContext;
import dev.hypha.durable.internal.DurableService;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;

/// The durable calls of a cluster: the same [Call] as for `spawn`, stored before it runs. Thread safe.
///
/// ```java
/// Durable durable = Durable.start(runtime, DurableOptions.sqlite(Path.of("shop.db")));
/// Bill bill = durable.submit("bill/may", BillingCalls.bill(Month.MAY)).join();
/// ```
///
/// The outcome of a call is recorded once, but its effects may repeat: after a crash an idempotent function runs
/// again from the top. Any other function ends as `Lost` then, and never starts twice by itself.
///
/// An idempotent function can divide its work into steps, whose outcomes are stored too:
///
/// ```java
/// int wrong = Shop.price("book"); // may differ in the next run
/// int right = Durable.current().step("price", ShopCalls.price("book")).join(); // answered from the store
/// ```
///
/// All methods throw [DurableException] if there is no store, or if it is unavailable. In an idempotent durable call
/// they wait for it to return, and give each run the same answers.
public interface Durable extends Submitter {
    /// Returns the durable calls of a runtime. They use the store of its configuration (`durable.path` or
    /// `durable.url`) or of [#start]. Without one, they go through a worker that has one.
    ///
    /// @param runtime one of Hypha's runtimes
    /// @return an object that is valid until the runtime closes
    static Durable of(DistributedRuntime runtime) {
        return DurableService.of(runtime).durable();
    }

    /// Gives a runtime its store. A worker begins to run the calls in it. The tables are created if they are missing.
    ///
    /// @param runtime one of Hypha's runtimes; all nodes of a local one get the store
    /// @param options the store
    /// @return the same as [#of]
    /// @throws DurableException if the runtime already has a store
    static Durable start(DistributedRuntime runtime, DurableOptions options) {
        return DurableService.start(runtime, options).durable();
    }

    /// Returns the durable calls of the node on which the current function runs.
    ///
    /// @return the same as [#of]
    /// @throws IllegalStateException if no function runs on this thread
    static Durable current() {
        return of(TaskContext.current().runtime());
    }

    /// Returns a view that writes on the application's connection, and neither commits nor closes it. A call runs
    /// only if that transaction commits. A known id leaves the transaction usable.
    ///
    /// @param connection to the database of the store
    /// @return the view, for the thread that uses the connection
    Submitter in(Connection connection);

    /// Finds a call that any process has submitted.
    ///
    /// @param <R> the type of the result
    /// @param id its id
    /// @param type the class of the result; `Void.class` if there is none
    /// @return empty if the id is unknown, or its call has been deleted
    <R> Optional<Submitted<R>> find(String id, Class<R> type);

    /// Defines or changes a limit for the whole cluster. It holds for each key of [Start#limitedBy] separately.
    ///
    /// @param name 1 to 64 of the characters `a-z A-Z 0-9 . _ -`
    /// @param limit the limit
    void limit(String name, Limit limit);

    /// Defines or changes a schedule. Every process may do this at its start: the same times change nothing.
    ///
    /// Runs do not overlap, and occurrences that were missed become one run.
    ///
    /// @param name 1 to 64 of the characters `a-z A-Z 0-9 . _ -`
    /// @param cron when to run
    /// @param call what to run; it finds the time of its occurrence in [#due]
    void schedule(String name, Cron cron, Call<?> call);

    /// Removes a schedule. A run that it has submitted stays.
    ///
    /// @param name its name
    /// @return false if there was none
    boolean unschedule(String name);

    /// Lists, explains and controls the stored calls.
    ///
    /// @return the operator's view
    DurableOperator operator();

    /// Reads a value of [#publish] from the store, without waking its workflow.
    ///
    /// @param <T> the type of the value
    /// @param id the workflow, which may have ended
    /// @param name that of the value
    /// @param type what its JSON is read as
    /// @return empty if it is not published yet
    /// @throws DurableException if there is no such call
    default <T> Optional<T> query(String id, String name, Class<T> type) {
        throw new UnsupportedOperationException("query");
    }

    /// Sends a message as [#send] does, and waits for its [reply][Message#reply]. Asking again with the same key sends
    /// nothing, and gets the same reply. It does not join the application's transaction.
    ///
    /// @param <R> the type of the reply
    /// @param id the workflow
    /// @param topic what the workflow waits for in [#nextMessage]
    /// @param key tells it from the other messages of the topic
    /// @param value stored as JSON of at most 1 MB
    /// @param type what the reply's JSON is read as
    /// @param timeout how long to wait at most
    /// @return empty if no reply came in time; the message stays sent
    /// @throws DurableException with [Message#REFUSED] for a refusal; with another code if the message was not
    ///     accepted, or no reply can come any more; with [Message#DEAD_LETTER] if the workflow is a dead letter
    ///     at the end of the timeout
    /// @throws InterruptedException if interrupted while waiting
    default <R> Optional<R> ask(String id, String topic, String key, Object value, Class<R> type, Duration timeout)
            throws InterruptedException {
        throw new UnsupportedOperationException("ask");
    }

    // ---- inside a durable call

    /// Runs a step of the current call as soon as possible.
    ///
    /// @param <R> the type of the result
    /// @param name as for [#step(String, Call, Start)]
    /// @param call what to run
    /// @return the step
    /// @throws InterruptedException if the current call is stopped
    default <R> Submitted<R> step(String name, Call<R> call) throws InterruptedException {
        return step(name, call, Start.NOW);
    }

    /// Submits a step of the current call, or returns the one that an earlier run has submitted under this name.
    /// Steps that are unfinished when their parent ends are cancelled. If the parent has seen a step of the same
    /// function fail, this first waits until the compensations of that step have run.
    ///
    /// @param <R> the type of the result
    /// @param name 1 to 256 characters, used once in a run
    /// @param call what to run; the same function and arguments in each run
    /// @param start when it may start; not limited by a key that the current call holds
    /// @return the step
    /// @throws DurableException if the current function is not durable and idempotent
    /// @throws InterruptedException if the current call is stopped
    <R> Submitted<R> step(String name, Call<R> call, Start start) throws InterruptedException;

    /// Waits without taking a slot. The time counts from the first run that came here, so a restart does not
    /// prolong it.
    ///
    /// @param name 1 to 256 characters, used once in a run
    /// @param duration how long
    /// @throws DurableException if the current function is not durable and idempotent
    /// @throws InterruptedException if the current call is stopped; let it escape
    void sleep(String name, Duration duration) throws InterruptedException;

    /// Waits for a [#signal] without taking a slot. Every run gets the same answer.
    ///
    /// @param <T> the type of the value
    /// @param name the name of the signal, used once in a run
    /// @param type what the signal's JSON is read as
    /// @param timeout how long to wait at most, from the first run that came here
    /// @return the first value, or empty if none came in time
    /// @throws DurableException if the function is not durable and idempotent, or the value has another type
    /// @throws InterruptedException if the current call is stopped; let it escape
    <T> Optional<T> await(String name, Class<T> type, Duration timeout) throws InterruptedException;

    /// Waits for the next message of [#send] without taking a slot. Every run gets the same answer.
    ///
    /// @param <T> the type of the value
    /// @param name the name of this wait, used once in a run, such as `"payment " + number`
    /// @param topic that of the messages
    /// @param type what the message's JSON is read as
    /// @param timeout how long to wait at most, from the first run that came here
    /// @return the oldest message that no other wait has taken, or empty if none came in time
    /// @throws InterruptedException if the current call is stopped; let it escape
    default <T> Optional<T> receive(String name, String topic, Class<T> type, Duration timeout)
            throws InterruptedException {
        throw new UnsupportedOperationException("receive");
    }

    /// Like [#receive], for a message that can be answered. One that is not of the type is refused with a warning, and
    /// the wait goes on.
    ///
    /// @param <T> the type of the value
    /// @param name the name of this wait, used once in a run
    /// @param topic that of the messages
    /// @param type what the message's JSON is read as
    /// @param timeout how long to wait at most, from the first run that came here
    /// @return empty if none came in time
    /// @throws InterruptedException if the current call is stopped; let it escape
    default <T> Optional<Message<T>> nextMessage(String name, String topic, Class<T> type, Duration timeout)
            throws InterruptedException {
        throw new UnsupportedOperationException("nextMessage");
    }

    /// Takes no more messages, unless one of any topic is unread. Afterwards [#send] returns false, and [#sendOrStart]
    /// keeps its message for the next call of this id. So a workflow that ends after this loses none.
    ///
    /// A loop that never receives the topic of a message gets a warning. If it neither waits nor has steps, the
    /// inbox is closed after 100 such tries, and that message stays unread.
    ///
    /// @return false if there is an unread message; receive it, and try again
    /// @throws InterruptedException if the current call is stopped; let it escape
    default boolean closeInbox() throws InterruptedException {
        throw new UnsupportedOperationException("closeInbox");
    }

    /// Shows a value to [#query], and to all who may describe the current call. It replaces the last one of its name.
    ///
    /// @param name 1 to 256 characters
    /// @param value stored as JSON of at most 1 MB
    /// @throws InterruptedException if the current call is stopped; let it escape
    default void publish(String name, Object value) throws InterruptedException {
        throw new UnsupportedOperationException("publish");
    }

    /// Reads the store's clock, which the clock of a test moves too. Every run gets the same answer. Once
    /// the function has read or stored a checkpoint, that is the answer of this place after that checkpoint.
    ///
    /// ```java
    /// boolean wrong = Instant.now().isAfter(validUntil); // may differ in the next run
    /// boolean right = Durable.current().now("offer").isAfter(validUntil);
    /// ```
    ///
    /// @param name 1 to 256 characters, one for each place in the code. A loop may use it again, for a new reading
    /// @return the time at which the first run came here, in whole milliseconds
    /// @throws DurableException if the current function is not durable and idempotent
    default Instant now(String name) {
        throw new UnsupportedOperationException("now");
    }

    /// Gives random numbers that are the same in every run, as the answer of [#now] is. They are not for secrets, nor
    /// for unique ids: see [#idempotencyKey].
    ///
    /// @param name 1 to 256 characters, one for each place in the code. A loop may use it again, for other numbers
    /// @return a generator whose seed is stored; use it only on the workflow's thread
    /// @throws DurableException if the current function is not durable and idempotent
    default Random random(String name) {
        throw new UnsupportedOperationException("random");
    }

    /// Marks changed code, so that it does not apply to the past. The first answer for a name holds until the
    /// workflow ends or continues as new. In a loop, put the number of the turn into the name. A run that begins
    /// before the checkpoint after which the answer was true gets false until it is there.
    ///
    /// @param name that of the change, 1 to 256 characters
    /// @return false if the workflow has passed this place with code that lacked the marker
    /// @throws InterruptedException if the current call is stopped; let it escape
    default boolean patched(String name) throws InterruptedException {
        throw new UnsupportedOperationException("patched");
    }

    /// Begins the current workflow again with an empty history, once its steps have ended. It keeps its id, its
    /// key, its options, its [refusal of cancels][#refuseCancel], its published values and its unread messages and
    /// signals, and `join` gets the result of the last call. Its steps and waits are deleted.
    ///
    /// Its compensations are deleted too. The next run can store them again first, and leaves no gap: a cancel
    /// waits until that run begins a step, a wait or a request, for at most `durable.cancel-delay`.
    ///
    /// @param <R> the type of the result
    /// @param next a call of the same function or of an overload, with the state as arguments. An option that it
    ///     sets replaces the current one, also `Placement.ANY` or `RetryPolicy.NEVER`
    /// @return never: an `Error` unwinds the function
    /// @throws InterruptedException if the current call is stopped; let it escape
    default <R> R continueAsNew(Call<R> next) throws InterruptedException {
        throw new UnsupportedOperationException("continueAsNew");
    }

    /// Waits for the first of several events without taking a slot. Every run gets the same answer. It takes no
    /// value: [#await], [#receive] or `join` return that at once.
    ///
    /// @param name the name of this wait, used once in a run
    /// @param timeout how long to wait at most, from the first run that came here
    /// @param events signals, messages and steps
    /// @return the earliest one, also if it came before the wait; empty if none came in time
    /// @throws InterruptedException if the current call is stopped; let it escape
    default Optional<Event> awaitFirst(String name, Duration timeout, Event... events) throws InterruptedException {
        throw new UnsupportedOperationException("awaitFirst");
    }

    /// Stores a call that runs if the current call fails for good or is cancelled, and never at a restart.
    /// Compensations run after all steps have stopped, one at a time, the newest first.
    ///
    /// Store it before the step that it undoes, which may succeed while its parent is cancelled. So it must do
    /// nothing if that step has had no effect.
    ///
    /// @param name 1 to 256 characters, used once in a run
    /// @param call what to run, usually with retries; if it fails, it is a dead letter, and the older ones wait
    /// @throws InterruptedException if the current call is stopped; let it escape
    default void compensate(String name, Call<?> call) throws InterruptedException {
        throw new UnsupportedOperationException("compensate");
    }

    /// Keeps a compensation of the current call from running, because its work is final now.
    ///
    /// @param name that of [#compensate]
    /// @throws InterruptedException if the current call is stopped; let it escape
    default void withdrawCompensation(String name) throws InterruptedException {
        throw new UnsupportedOperationException("withdrawCompensation");
    }

    /// Lets `cancel` return false for the current call from now on, because what follows cannot be undone.
    /// Until it ends, that also holds for the calls above it.
    ///
    /// @throws InterruptedException if it is cancelled already; let it escape
    default void refuseCancel() throws InterruptedException {
        throw new UnsupportedOperationException("refuseCancel");
    }

    /// A key by which other systems can recognize a repeated request of the current call or step. It is the same in
    /// all runs and attempts. No other call has it, even with the same id or in a store that was restored.
    ///
    /// @return a UUID
    default String idempotencyKey() {
        throw new UnsupportedOperationException("idempotencyKey");
    }

    /// The id of the current durable call. That of a step is unique only within its store, so give other systems
    /// the [#idempotencyKey].
    ///
    /// @return the id
    String id();

    /// When the current durable call was first due: the time of its submission, its [Start], or its occurrence in a
    /// schedule.
    ///
    /// @return by the database's clock
    Instant due();

    /// The fencing token of the current run. It is larger than that of each earlier run of this call, and of each
    /// earlier call of an ordered key. A table that keeps the largest token can refuse a run that was taken over.
    ///
    /// @return a positive number
    long token();
}
