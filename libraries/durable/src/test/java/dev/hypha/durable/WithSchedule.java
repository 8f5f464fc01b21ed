package dev.hypha.durable;

import static dev.hypha.durable.ScriptsCalls.repeatable;

import dev.hypha.durable.internal.store.DurableStore;
import dev.hypha.testkit.internal.Await;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

/// The base of tests of a schedule `nightly`, which runs at each midnight. They begin at noon of the day 0.
abstract class WithSchedule extends WithWorkers {
    static final Cron MIDNIGHT = Cron.of("@daily", ZoneOffset.UTC);
    static final Instant BEGIN = day(0).plus(Duration.ofHours(12));

    /// The times of the runs that have begun.
    final List<Instant> runs = new CopyOnWriteArrayList<>();

    /// Each run takes one before it ends.
    final Semaphore permits = new Semaphore(1_000);

    static Instant day(int number) {
        return Instant.parse("2060-01-01T00:00:00Z").plus(Duration.ofDays(number));
    }

    static List<Instant> days(int... numbers) {
        return IntStream.of(numbers).mapToObj(WithSchedule::day).toList();
    }

    static String id(int day) {
        return "hypha:schedule/nightly/" + day(day);
    }

    static List<String> ids(int... days) {
        return IntStream.of(days).mapToObj(WithSchedule::id).toList();
    }

    DurableOperator operator() {
        return durable.operator();
    }

    void defineReport() {
        scripts.define("report", () -> {
            runs.add(Durable.current().due());
            permits.acquire();
            return "reported";
        });
    }

    void startWithSchedule() {
        setClock(BEGIN);
        defineReport();
        start();
        durable.schedule("nightly", MIDNIGHT, repeatable("report"));
    }

    /// Does what a worker does twice a second, and returns how many runs it has started.
    int fire() {
        try (DurableStore store = database.open()) {
            return store.schedules().fire(damage -> {
                throw damage;
            });
        }
    }

    void awaitSuccess(String id) {
        Await.until(() -> operator()
                .describe(id)
                .filter(it -> it.status().state() == CallState.SUCCEEDED)
                .isPresent());
    }

    List<String> storedIds(CallState... states) {
        return operator().list(CallQuery.ALL.in(states)).calls().reversed().stream()
                .map(CallStatus::id)
                .toList();
    }
}
