package dev.hypha.durable.internal;

import static dev.hypha.durable.Teams.allow;
import static java.time.Duration.ofDays;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.databind.JsonNode;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.durable.CallQuery;
import dev.hypha.durable.CallSearch;
import dev.hypha.durable.Cron;
import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator.Order;
import dev.hypha.durable.Limit;
import dev.hypha.durable.Start;
import dev.hypha.durable.TeamOrdersCalls;
import dev.hypha.durable.Teams;
import dev.hypha.durable.TestDatabase;
import dev.hypha.durable.Warnings;
import dev.hypha.durable.internal.data.Json;
import dev.hypha.durable.internal.data.Mark;
import dev.hypha.durable.internal.data.NewCall;
import dev.hypha.durable.internal.data.Timing;
import dev.hypha.durable.internal.store.Inbox;
import java.lang.reflect.ParameterizedType;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Every kind of request about a call or a schedule of `orders`, from each kind of caller. The policy is that of
/// `docs/teams.md`, in which each team also administers its own functions.
@Timeout(300)
class RightsTableTest {
    /// `partner` calls what `orders` calls, without `administer`. A cell is `no` for a refusal, `none` for a list
    /// without the work of `orders`, and `yes` otherwise. `logged` is a `yes` with a line in the record.
    private static final String TABLE = """
            request            nobody payroll partner orders reader operator
            submit             no     no      no      yes    no     yes
            find               no     no      no      yes    no     yes
            ending             no     no      no      yes    no     yes
            export             no     no      no      yes    no     yes
            unfinished         yes    yes     yes     yes    yes    yes
            store              yes    yes     yes     yes    yes    yes
            status             no     no      no      yes    yes    yes
            describe           no     no      no      yes    yes    yes
            timeline           no     no      no      yes    yes    yes
            signal-senders     no     no      no      yes    yes    yes
            published          no     no      no      yes    yes    yes
            list               no     none    none    yes    yes    yes
            search             no     none    none    yes    yes    yes
            select             no     none    none    yes    yes    yes
            name-selected      none   none    none    yes    yes    yes
            change-selected    none   none    none    logged no     logged
            awaited            no     no      no      yes    yes    yes
            arguments          no     no      no      no     logged no
            result             no     no      no      no     no     no
            owners             none   none    none    yes    yes    yes
            count              no     no      no      no     yes    yes
            signal             no     no      no      logged no     logged
            send               no     no      no      yes    no     yes
            send-or-start      no     no      no      yes    no     yes
            ask                no     no      no      yes    no     yes
            reply              no     no      no      yes    no     yes
            cancel             no     no      no      logged no     logged
            force-cancel       no     no      no      logged no     logged
            retry              no     no      no      logged no     logged
            force-retry        no     no      no      logged no     logged
            delete             no     no      no      logged no     logged
            reschedule         no     no      no      logged no     logged
            take-over          no     no      no      logged no     logged
            rules              no     none    none    yes    yes    yes
            schedule-statuses  no     none    none    yes    yes    yes
            paused-schedules   no     none    none    yes    yes    yes
            schedule           no     no      no      logged no     logged
            unschedule         no     no      no      logged no     logged
            pause-schedule     no     no      no      logged no     logged
            trigger-schedule   no     no      no      logged no     logged
            backfill-schedule  no     no      no      logged no     logged
            remove-schedule    no     no      no      logged no     logged
            take-over-schedule no     no      no      logged no     logged
            limit              no     no      no      logged no     logged
            pause              no     no      no      logged no     logged
            """;

    private static final Set<String> LISTS = Set.of(
            "list",
            "search",
            "select",
            "name-selected",
            "change-selected",
            "owners",
            "rules",
            "schedule-statuses",
            "paused-schedules");
    private static final Cron LEAP_DAYS = Cron.of("0 0 29 2 *", ZoneOffset.UTC);
    private static final Start LATER = Start.after(ofDays(9));

    @TempDir
    Path folder;

    private DurableService worker;
    private Durable orders;
    private int cells;

    @Test
    void theTableListsEveryKindOfRequest() {
        assertEquals(
                Stream.of(Request.class.getAnnotation(JsonSubTypes.class).value())
                        .map(JsonSubTypes.Type::name)
                        .collect(Collectors.toSet()),
                TABLE.lines().skip(1).map(line -> line.split(" +", -1)[0]).collect(Collectors.toSet()));
    }

    @Test
    @Tag("large")
    void eachCallerGetsWhatTheTableSays() throws Exception {
        try (Teams teams = new Teams(folder, TestDatabase.sqlite(folder.resolve("calls.db")))) {
            teams.followGuide(
                    allow("orders", "permissions: [administer], functions: [shop.Orders.*]"),
                    allow("partner", "functions: [shop.Orders.*]"),
                    allow("partner", "functions: [shop.Orders.*], signals: ['*'], owners: [self]"),
                    allow("reader", "functions: [shop.Orders.*], shows: [arguments]"),
                    allow("partner", "functions: [shop.Orders.*], shows: [arguments, result]"),
                    allow("payroll", "permissions: [administer], functions: [shop.Payroll.*]"));
            worker = DurableService.of(teams.worker("a", "durable.concurrency=0"));
            List<String> lines =
                    TABLE.lines().map(line -> line.replaceAll(" +", " ")).toList();
            Map<String, ClusterRuntime> callers = new LinkedHashMap<>();
            for (String name :
                    Stream.of(lines.getFirst().split(" ", -1)).skip(1).toList()) {
                callers.put(name, teams.client(name));
            }
            orders = Durable.of(callers.get("orders"));
            List<String> seen = new ArrayList<>(List.of(lines.getFirst()));
            for (String line : lines.subList(1, lines.size())) {
                String kind = line.split(" ", -1)[0];
                StringBuilder row = new StringBuilder(kind);
                callers.forEach((name, caller) -> row.append(' ').append(cell(kind, name, DurableService.of(caller))));
                seen.add(row.toString());
            }
            assertEquals(String.join("\n", lines), String.join("\n", seen));
        }
    }

    private String cell(String kind, String caller, DurableService service) {
        String name = "shop.Orders.w" + ++cells + "x";
        Request<?> request = prepare(kind, name);
        assertEquals(
                kind, Json.read(Json.write(request), JsonNode.class).get("ask").asText());
        try (Warnings log = new Warnings()) {
            String verdict;
            try {
                String answer = Json.write(ask(service, request));
                verdict = LISTS.contains(kind) && !answer.contains(name) ? "none" : "yes";
                verdict = answer.contains("HYP-AUTH-001") ? "no" : verdict;
            } catch (DurableException e) {
                verdict = e.kind() == DurableException.Kind.DENIED ? "no" : e.code();
            }
            List<String> record = log.text()
                    .lines()
                    .filter(line -> line.contains(Teams.uriOf(caller) + " asks to"))
                    .toList();
            if (verdict.equals("yes") && record.size() == 1 && record.getFirst().matches(".*" + name + ".*: allowed")) {
                return "logged";
            }
            return record.size() == (verdict.equals("no") ? 1 : 0) ? verdict : verdict + record;
        }
    }

    @SuppressWarnings("unchecked") // the class is the type argument of the request
    private static <T> T ask(DurableService service, Request<T> request) {
        var implemented = (ParameterizedType) request.getClass().getGenericInterfaces()[0];
        return service.ask(request, (Class<T>) implemented.getActualTypeArguments()[0], List.of());
    }

    /// Lets `orders` store a call or a schedule of a name, and returns the request about it.
    private Request<?> prepare(String kind, String name) {
        NewCall call =
                new NodeSubmitter(worker, Optional.empty()).newCall(name, TeamOrdersCalls.ship(), LATER, List.of());
        if (kind.matches("rules|(.*-)?(un)?schedule.*")) {
            orders.schedule(name, LEAP_DAYS, TeamOrdersCalls.ship());
            orders.operator().pauseSchedule(name);
            return aboutSchedule(kind, name, call);
        }
        orders.submit(name, TeamOrdersCalls.ship(), LATER);
        if (kind.contains("retry") || kind.equals("delete")) {
            orders.cancel(name);
        }
        return aboutCall(
                kind, call, worker.ownStore().queries().row(name).orElseThrow().mark());
    }

    private static Request<?> aboutSchedule(String kind, String name, NewCall call) {
        return switch (kind) {
            case "rules" -> new Request.ListRules();
            case "schedule-statuses" -> new Request.ListSchedules();
            case "paused-schedules" -> new Request.ListPausedSchedules();
            case "schedule" -> new Request.DefineSchedule(name, LEAP_DAYS, call.call());
            case "unschedule" -> new Request.Unschedule(name);
            case "pause-schedule" -> new Request.PauseSchedule(name, false);
            case "trigger-schedule" -> new Request.TriggerSchedule(name);
            case "backfill-schedule" -> new Request.BackfillSchedule(name, Instant.EPOCH, Instant.EPOCH);
            case "remove-schedule" -> new Request.RemoveSchedule(name);
            case "take-over-schedule" -> new Request.TakeOverSchedule(name);
            default -> throw new IllegalArgumentException(kind);
        };
    }

    private static Request<?> aboutCall(String kind, NewCall call, Mark mark) {
        long seq = mark.seq();
        CallSearch search = CallSearch.of(CallQuery.ALL.startingWith(call.id()));
        String id = call.id();
        Inbox.Sent message = new Inbox.Sent("items", "1", "1");
        return switch (kind) {
            case "submit" -> new Request.Submit(call);
            case "find" -> new Request.Find(id);
            case "ending" -> new Request.ReadEnding(seq, id);
            case "export" -> new Request.ReadExport(id, Integer.MAX_VALUE);
            case "unfinished" -> new Request.Unfinished(List.of(seq));
            case "store" -> new Request.StoreId();
            case "status" -> new Request.Status(id, OptionalLong.empty());
            case "describe" -> new Request.Describe(id);
            case "timeline" -> new Request.ReadTimeline(id);
            case "signal-senders" -> new Request.ReadSenders(id);
            case "published" -> new Request.ReadPublished(id, Optional.empty());
            case "list" -> new Request.ListCalls(CallQuery.ALL.startingWith(id));
            case "search" -> new Request.Search(search);
            case "select" -> new Request.Select(search, Optional.of(Order.CANCEL));
            case "name-selected" -> new Request.NameSelected(List.of(mark));
            case "change-selected" -> new Request.ChangeSelected(Order.CANCEL, List.of(mark));
            case "awaited" -> new Request.ReadAwaited(id);
            case "arguments" -> new Request.ShowArguments(id);
            case "result" -> new Request.ShowResult(id);
            case "owners" -> new Request.ReadOwners(List.of(id));
            case "count" -> new Request.Count();
            case "signal" -> new Request.Signal(id, "approval", "1");
            case "send" -> new Request.Send(id, "items", "1", "1");
            case "send-or-start" -> new Request.SendOrStart(call, message);
            case "ask" -> new Request.Ask(id, message);
            case "reply" -> new Request.ReadReply(id, "items", "1");
            case "cancel" -> new Request.Cancel(id, OptionalLong.empty());
            case "force-cancel" -> new Request.ForceCancel(id);
            case "retry" -> new Request.Retry(id, OptionalLong.empty());
            case "force-retry" -> new Request.ForceRetry(id);
            case "delete" -> new Request.Delete(id);
            case "reschedule" -> new Request.Reschedule(id, Timing.of(LATER));
            case "take-over" -> new Request.TakeOver(id);
            case "limit" -> new Request.DefineLimit(id, Limit.NONE);
            case "pause" -> new Request.Pause(id, false);
            default -> throw new IllegalArgumentException(kind);
        };
    }
}
