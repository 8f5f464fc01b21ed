package dev.hypha.bench.endurance;

import java.io.IOException;

/// Uses one library on a thread of its own, and checks what it gets.
interface Workload {
    /// What it counts, such as `locks`.
    String unit();

    /// Does a little work.
    ///
    /// @return how many units it has finished; 0 if a fault was in the way
    /// @throws IllegalStateException if a result is wrong
    int step() throws IOException, InterruptedException;

    /// What is known of why it finishes nothing.
    default String explainStall() throws InterruptedException {
        return "";
    }
}
