package dev.hypha.durable.internal.worker;

import dev.hypha.durable.internal.data.Names;
import dev.hypha.durable.internal.store.Transaction;
import java.time.Instant;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

/// The clock and the random numbers of a workflow. They are answers of its [Journal], so a replay gets them again.
public record StoredValues(Parent parent) {
    public Instant now(String name) {
        return Instant.ofEpochMilli(ask("the time", name, in -> in.store().now()));
    }

    /// `Random` has the same sequence in each version of Java, which no other generator promises for all its methods.
    public Random random(String name) {
        return new Random(
                ask("the random numbers", name, _ -> ThreadLocalRandom.current().nextLong()));
    }

    private long ask(String kind, String name, Function<Transaction, Long> first) {
        String subject = kind + " '" + Names.text("the name of " + kind, name) + "'"; // part of the format
        parent.requireRepeatable(subject);
        return parent.journal().draw(subject, first);
    }
}
