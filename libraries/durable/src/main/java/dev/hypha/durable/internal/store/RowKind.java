package dev.hypha.durable.internal.store;

import static dev.hypha.durable.internal.store.RowKind.Lifetime.ATTEMPT;
import static dev.hypha.durable.internal.store.RowKind.Lifetime.CALL;
import static dev.hypha.durable.internal.store.RowKind.Lifetime.HISTORY;
import static dev.hypha.durable.internal.store.RowKind.Lifetime.STORE;
import static dev.hypha.durable.internal.store.RowKind.Lifetime.UNREAD;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The kinds of rows in the table `waits`, and how long each lives. Every insert names its kind by this enum.
///
/// New kinds need no migration, so releases can share a store, and an upgrade needs no right to change tables. A kind
/// keeps its text and its form; another form is a new kind. Unless a comment says otherwise, a row's name is empty.
enum RowKind {
    // The name is that of the wait. `expires` of a beginning or an end is its time.
    SLEEP("sleep", HISTORY),
    SLEEP_BEGAN("sleep began", HISTORY),
    FIRST("first", HISTORY),
    FIRST_BEGAN("first began", HISTORY),
    FIRST_CAME("first came", HISTORY),
    DEADLINE("deadline", ATTEMPT),
    SIGNAL("signal", UNREAD),
    SIGNAL_BEGAN("signal began", HISTORY),
    SIGNAL_CAME("signal came", UNREAD),
    /// See [Arrivals].
    SIGNAL_SENT("signal sent", UNREAD),
    /// See [SignalSenders].
    SIGNAL_SENDER("signal sender", UNREAD),

    // The name is the topic and the key of a message.
    MESSAGE("message", UNREAD),
    /// See [Arrivals].
    MESSAGE_SENT("message sent", UNREAD),
    /// The recent ones also outlast their messages: see [Replies].
    REPLY("reply", UNREAD),

    /// See [Inbox].
    CLOSED("closed", HISTORY),
    /// How many messages were warned of: see [UnreadMessages].
    UNREAD_MESSAGES("unread", HISTORY),
    UNREAD_SIGNALS("unread signals", HISTORY),
    /// See [MessageKeys].
    KEYS("keys", CALL),

    // See Answers. The name is a question, unless a comment says otherwise.
    /// A call without steps and waits loses these with its attempt.
    ANSWER("answer", HISTORY),
    PROVISIONAL("provisional", ATTEMPT),
    ESCAPED("escaped", ATTEMPT),
    /// The name is the number of a step.
    FAILURE("failure", HISTORY),
    /// The name is the number of a parent.
    SUBMITTER("submitter", CALL),

    /// The name is the number of a parked parent: see [Parking].
    WATCHER("watcher", CALL),
    /// The name is the number of a lease.
    BLOCKED("blocked", ATTEMPT),

    // The name is that of a compensation.
    COMPENSATION("compensation", HISTORY),
    /// Each new history replaces them: see [CarriedCompensations].
    CARRIED("carried", CALL),
    CARRIED_PLACE("carried place", CALL),

    /// The call refuses cancels.
    FINAL("final", CALL),
    /// The name is that of the value: see [PublishedValues].
    PUBLISHED("published", CALL),
    /// See [Continuations].
    CONTINUED("continued", CALL),
    /// See [CodeStamps].
    CODE("code", HISTORY),
    /// `value` is its number: see [FailedAttempts].
    ATTEMPT_NUMBER("attempt", HISTORY),

    // The name is the kind and the name of an operation.
    /// `expires` is its position, and `value` its time: see [History].
    ENTRY("history", HISTORY),
    UNREPEATED("unrepeated", HISTORY),
    DETOUR("detour", HISTORY),

    /// The name is the number of a workflow: see [Undoing].
    UNDOING("undoing", STORE),
    /// The same, as the fourth release writes it.
    STOPPING("stopping", STORE),
    /// The name is a hash of a message, and the number of the workflow that has asked: see [HeldReplies].
    ASKER("asker", STORE),
    /// The name is the number of the call before it: see [Successors].
    SUCCESSOR("successor", STORE),
    /// The name is that of a schedule: see [SchedulePauses].
    PAUSE("pause", STORE);

    /// What deletes a row at the latest.
    enum Lifetime {
        /// The next attempt, also that of an operator's retry.
        ATTEMPT,
        /// `continueAsNew`.
        HISTORY,
        /// `continueAsNew`, once its message or signal has been read: see [InboxRows].
        UNREAD,
        /// The deletion of the call.
        CALL,
        /// Only the class that has written it. Such a row has the number 0, which belongs to no call.
        STORE
    }

    private final String text;
    private final Lifetime lifetime;

    RowKind(String text, Lifetime lifetime) {
        this.text = text;
        this.lifetime = lifetime;
    }

    /// As it is stored.
    String text() {
        return text;
    }

    Lifetime lifetime() {
        return lifetime;
    }

    /// The kinds that end with an attempt, as a list for `IN`.
    static String ofAttempt() {
        return Stream.of(values())
                .filter(each -> each.lifetime == ATTEMPT)
                .map(each -> "'" + each.text + "'")
                .collect(Collectors.joining(", ", "(", ")"));
    }

    /// Whether `continueAsNew` deletes all rows of a stored kind. It does for those of a later release.
    static boolean endsWithHistory(String text) {
        return Stream.of(values())
                .filter(each -> each.text.equals(text))
                .allMatch(each -> each.lifetime == ATTEMPT || each.lifetime == HISTORY);
    }
}
