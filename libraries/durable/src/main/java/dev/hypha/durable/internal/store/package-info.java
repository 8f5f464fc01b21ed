/// The tables of durable calls, in SQLite or PostgreSQL. Start at [dev.hypha.durable.internal.store.DurableStore].
///
/// A call has a row in `calls` that never changes, and that makes its id unique. Until it has ended it has a row in
/// `queue`, and afterwards one in `outcomes`. So the table that changes all the time contains only unfinished calls.
///
/// The states of a row in `queue`:
///
/// | state | meaning |
/// |---|---|
/// | `delayed` | it has a limit, and joins the line of its key when it is due |
/// | `held` | it is in that line |
/// | `ready` | a worker may claim it when it is due |
/// | `alone` | like `ready`, but two workers have crashed with it; an `owner` is making room for it |
/// | `running` | its `owner` runs it, and may write as long as the `token` is the same |
/// | `dead` | it has failed and has an outcome, but still holds its ordered key |
@NullMarked
package dev.hypha.durable.internal.store;

import org.jspecify.annotations.NullMarked;
