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
/// The table `waits` has all else that belongs to a call. `RowKind` lists its kinds of rows.
@NullMarked
package dev.hypha.durable.internal.store;

import org.jspecify.annotations.NullMarked;
