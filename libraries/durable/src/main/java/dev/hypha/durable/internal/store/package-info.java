/// The tables of durable calls, in SQLite or PostgreSQL. Start at [dev.hypha.durable.internal.store.DurableStore].
///
/// A call has a row in `calls`, which makes its id unique. Until it has ended it has a row in
/// `queue`, and afterwards one in `outcomes`. So the table that changes all the time contains only unfinished calls.
///
/// A call whose `parent` is 0 is deleted, and stays only for its compensations: see `DeletedCalls`.
///
/// The column `callers` has the owner of a call. If it is `[]`, `options` may name a worker: see `CallOwner`.
///
/// The states of a row in `queue`:
///
/// | state | meaning |
/// |---|---|
/// | `delayed` | it has a limit, and joins the line of its key when it is due |
/// | `held` | it is in that line; without a lane, it is a run of a backfill: see `Backfills` |
/// | `ready` | a worker may claim it when it is due; with `waiting`, it is a parked parent |
/// | `alone` | like `ready`, but two workers have crashed with it; an `owner` is making room for it |
/// | `running` | its `owner` runs it, and may write as long as the `token` is the same |
/// | `dead` | it has an outcome, but holds its ordered key: as a dead letter, or until its work is undone |
///
/// The `dead` row with the number -1 belongs to no call: see `SchedulePauses`.
///
/// The table `waits` has all else that belongs to a call. New kinds of rows need no migration, so releases can share a
/// store, and an upgrade needs no right to change tables. A kind keeps its form; another form is a new kind.
///
/// | kind | name | owner |
/// |---|---|---|
/// | `sleep`, `signal`, `first`, `deadline` | that of the wait | `Waits` |
/// | `KIND began`, `KIND came` | the same; `expires` is that moment | `Timelines` |
/// | `message` | its topic and key | `Inbox` |
/// | `answer`, `failure`, `submitter` | a question; the number of a step; that of a parent | `Answers` |
/// | `watcher`, `blocked` | the number of a parent; that of a lease | `Parking` |
/// | `compensation`, `final` | its name; none | `Compensations` |
/// | `carried`, `carried place` | that of a compensation | `CarriedCompensations` |
/// | `undoing`, `stopping` | the number of a workflow | `Undoing` |
/// | `history` | the kind and name of an operation; `expires` is its position, and `value` its time | `History` |
/// | `attempt` | none, and `value` is its number | `FailedAttempts` |
/// | `unrepeated`, `detour` | that of an entry of the history | `FailedAttempts` |
/// | `message sent`, `signal sent` | that of the message or signal; `expires` is its time | `Arrivals` |
/// | `signal sender` | that of the signal | `SignalSenders` |
/// | `closed`, `unread`, `unread signals` | none | `Inbox`, `UnreadMessages` |
/// | `asker` | a hash of the message, and the number of the workflow that has asked | `HeldReplies` |
/// | `reply` | that of its message | `Replies` |
/// | `published` | that of the value | `PublishedValues` |
/// | `continued`, `keys` | none | `Continuations`, `MessageKeys` |
/// | `successor` | the number of the call before it | `Successors` |
/// | `pause` | that of a schedule | `SchedulePauses` |
@NullMarked
package dev.hypha.durable.internal.store;

import org.jspecify.annotations.NullMarked;
