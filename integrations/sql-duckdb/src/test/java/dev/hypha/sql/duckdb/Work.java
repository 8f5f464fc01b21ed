package dev.hypha.sql.duckdb;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.time.Duration;

/// Functions that give the tables of tasks some rows.
final class Work {
    private Work() {}

    @DistributedFunction(name = "work.hold")
    static void hold() throws InterruptedException {
        Thread.sleep(Duration.ofHours(1));
    }

    @DistributedFunction(name = "work.wait")
    static void await() throws InterruptedException {
        hold();
    }

    /// A drain moves it to another node.
    @DistributedFunction(name = "work.movable", idempotent = true, checkpoint = Integer.class)
    static void movable() throws InterruptedException {
        TaskContext.current().checkpoint(1);
        hold();
    }

    @DistributedFunction(name = "work.fail")
    static void fail() {
        throw new IllegalStateException("out of stock");
    }

    @DistributedFunction(name = "work.nothing")
    static void nothing() {}
}
