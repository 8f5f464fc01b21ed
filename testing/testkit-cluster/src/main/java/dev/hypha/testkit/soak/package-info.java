/// The soak tool: runs a cluster under load, causes a fault in each round, and then audits all calls.
///
/// Start at [Soak]; [ExecutionLog] records the real executions, and [CallAudit] compares them with the outcomes that
/// callers got.
@NullMarked
package dev.hypha.testkit.soak;

import org.jspecify.annotations.NullMarked;
