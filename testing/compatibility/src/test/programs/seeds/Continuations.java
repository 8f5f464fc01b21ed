package seeds;

import module java.base;
import dev.hypha.Call;
import dev.hypha.Placement;
import dev.hypha.RetryPolicy;
import dev.hypha.annotations.DistributedFunction;
import dev.hypha.compatibility.ContinuationInput;
import dev.hypha.compatibility.ContinuationInput.Option;
import dev.hypha.durable.CallState;
import dev.hypha.durable.CallStatus;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableOptions;
import dev.hypha.local.LocalRuntime;
import dev.hypha.testkit.internal.Await;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/// Runs one workflow that continues as new at a time, on SQLite. Each leaves memory at each wait.
final class Continuations {
    /// The option with which a workflow keeps only its retries.
    private static final String DROP_OPTIONS = "keep-options=false";

    private static final Duration FOR_EVER = Duration.ofDays(999);
    private static final Map<String, Durable> STORES = new HashMap<>();
    private static final Queue<String> EFFECTS = new ConcurrentLinkedQueue<>();
    private static final AtomicInteger IDS = new AtomicInteger();

    private static volatile ContinuationInput current;
    private static volatile CountDownLatch isCancelled;
    private static volatile Duration clockOffset;

    static String run(ContinuationInput input, String option, Path work) throws InterruptedException, SQLException {
        Path file = work.resolve("continuations" + option + ".db");
        Durable durable = STORES.computeIfAbsent(option, _ -> start(file, option));
        String id = "workflow " + IDS.incrementAndGet();
        current = input;
        EFFECTS.clear();
        return switch (input.event()) {
            case NONE, PLACED_ANYWHERE -> {
                durable.submit(id, with(ContinuationsCalls.letter(true), input.options(), 1)).join();
                yield storedOptions(file, id);
            }
            case CANCEL_BEFORE_SAME_COMPENSATION, CANCEL_AFTER_LAST_COMPENSATION -> cancelBetweenRuns(durable, id);
            case CLOCK_MOVES -> moveClock(durable, id, input.messages());
        };
    }

    private static Durable start(Path file, String option) {
        Map<String, String> keys = new HashMap<>(Map.of("durable.path", file.toString()));
        if (option.equals(DROP_OPTIONS)) {
            keys.put("durable.keep-options", "false");
        }
        LocalRuntime office = LocalRuntime.builder().node("a", node -> node.label("site", "1").label("floor", "2")).start();
        return Durable.start(office, DurableOptions.of(keys).waitingBytes(0));
    }

    private static Call<String> with(Call<String> bare, List<Option> options, int run) {
        Call<String> call = bare;
        for (Option each : options) {
            call = switch (each) {
                case PLACEMENT -> call.on(Placement.selecting(run == 1 ? "site=1" : "floor=2"));
                case PRIORITY -> call.priority(run);
                case NAME -> call.named("run " + run);
                case RETRIES -> call.retrying(RetryPolicy.upTo(run + 1));
            };
        }
        return call;
    }

    @DistributedFunction(idempotent = true)
    static String letter(boolean isFirst) throws InterruptedException {
        if (!isFirst) {
            return "archived";
        }
        Call<String> next = with(ContinuationsCalls.letter(false), current.nextOptions(), 2);
        return Durable.current()
                .continueAsNew(current.event() == ContinuationInput.Event.PLACED_ANYWHERE ? next.on(Placement.ANY) : next);
    }

    private static String storedOptions(Path file, String id) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                PreparedStatement query = connection.prepareStatement(
                        "SELECT priority || ' ' || placement || ' ' || options FROM hypha_durable_calls WHERE id = ?")) {
            query.setString(1, id);
            ResultSet row = query.executeQuery();
            return row.next() ? row.getString(1) : "it is gone";
        }
    }

    @DistributedFunction(idempotent = true)
    static void act(String effect) {
        EFFECTS.add(effect);
    }

    @DistributedFunction(idempotent = true)
    static String rent(boolean isFirst) throws InterruptedException {
        Durable durable = Durable.current();
        if (!isFirst) {
            EFFECTS.add("next run");
            isCancelled.await();
            Thread.sleep(Duration.ofSeconds(1)); // longer than any release needs to interrupt it
        }
        if (isFirst || current.event() == ContinuationInput.Event.CANCEL_BEFORE_SAME_COMPENSATION) {
            durable.compensate("machine", ContinuationsCalls.act("free the machine"));
        }
        durable.sleep("month", isFirst ? Duration.ZERO : FOR_EVER);
        return durable.continueAsNew(ContinuationsCalls.rent(false));
    }

    private static String cancelBetweenRuns(Durable durable, String id) {
        isCancelled = new CountDownLatch(1);
        durable.submit(id, ContinuationsCalls.rent(true));
        Await.until("the next run", () -> EFFECTS.contains("next run"));
        boolean isAccepted = durable.cancel(id);
        isCancelled.countDown();
        Await.until("the end of all calls", () -> durable.operator().counts().calls().entrySet().stream()
                .allMatch(each -> each.getKey().hasEnded() || each.getValue() == 0));
        return isAccepted + " " + statusOf(durable, id).state() + " " + EFFECTS.stream().distinct().toList();
    }

    @DistributedFunction(idempotent = true)
    static String forward(Instant until, boolean isFirst) throws InterruptedException {
        Durable durable = Durable.current();
        if (!isFirst) {
            return "the next hour";
        }
        for (int turn = 0; Instant.now().plus(clockOffset).isBefore(until); turn++) {
            String mail = durable.receive("mail " + turn, "mail", String.class, FOR_EVER).orElseThrow();
            durable.step("forward " + turn, ContinuationsCalls.act(mail)).join();
        }
        return durable.continueAsNew(ContinuationsCalls.forward(until, false));
    }

    private static String moveClock(Durable durable, String id, int messages) {
        clockOffset = Duration.ZERO;
        durable.submit(id, ContinuationsCalls.forward(Instant.now().plus(Duration.ofHours(1)), true));
        IntStream.range(0, messages).forEach(each -> durable.send(id, "mail", "" + each, "mail " + each));
        Await.until("the last wait", () -> statusOf(durable, id).reason().contains("'mail " + messages + "'"));
        clockOffset = Duration.ofHours(2);
        durable.send(id, "mail", "late", "late");
        CallStatus status = Await.value(
                () -> statusOf(durable, id), it -> it.state().hasEnded() || it.reason().contains("HYP-DUR-021"));
        if (status.state() != CallState.SUCCEEDED) {
            durable.cancel(id);
        }
        return status.state() + " " + EFFECTS.stream().filter(each -> !each.equals("late")).toList();
    }

    private static CallStatus statusOf(Durable durable, String id) {
        return durable.operator().describe(id).orElseThrow().status();
    }
}
