package dev.hypha.cli.teams;

import dev.hypha.durable.Cron;
import dev.hypha.durable.Durable;
import dev.hypha.durable.Start;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Set;

/// The rows of durable calls and schedules, and how their requests are made. The work is that of `orders`. The requests
/// behind these routes are not public, so their rows are in the `RightsTableTest` of the module `durable`.
final class DurableRows {
    /// `none` is a list without the work of `orders`.
    static final Table ROUTES = new Table("""
            GET /durable                     no   none yes  yes  yes
            GET /durable/calls               no   none yes  yes  yes
            GET /durable/call                no   no   yes  yes  yes
            GET /durable/timeline            no   no   yes  yes  yes
            POST /durable/retry              no   no   yes  no   yes
            POST /durable/cancel             no   no   yes  no   yes
            POST /durable/selection          no   none yes  none yes
            POST /durable/retry-all          no   none yes  none yes
            POST /durable/cancel-all         no   none yes  none yes
            POST /durable/values             no   no   no   no   no
            POST /durable/send               no   no   yes  no   yes
            POST /durable/delete             no   no   yes  no   yes
            POST /durable/take-over          no   no   no   no   yes
            POST /durable/signal             no   no   yes  no   yes
            POST /durable/pause              no   no   no   no   yes
            POST /durable/resume             no   no   no   no   yes
            POST /durable/schedule/pause     no   no   yes  no   yes
            POST /durable/schedule/resume    no   no   yes  no   yes
            POST /durable/schedule/trigger   no   no   yes  no   yes
            POST /durable/schedule/backfill  no   no   yes  no   yes
            POST /durable/schedule/remove    no   no   yes  no   yes
            POST /durable/schedule/take-over no   no   no   no   yes
            """);

    static final Cron LEAP_DAYS = Cron.of("0 0 29 2 *", ZoneOffset.UTC);
    static final Start LATER = Start.after(Duration.ofDays(9));

    private final TeamCluster cluster;
    private int cells;

    DurableRows(TeamCluster cluster) {
        this.cluster = cluster;
    }

    String cell(String row, String user) throws Exception {
        String route = row.split(" ", 2)[1];
        Durable orders = Durable.of(cluster.client("orders"));
        String name = "shop.Orders.w" + ++cells + "x";
        if (route.equals("/durable") || route.contains("schedule")) {
            orders.schedule(name, LEAP_DAYS, TeamFunctionsCalls.pack());
        } else {
            orders.submit(name, TeamFunctionsCalls.pack(), LATER);
        }
        if (route.contains("retry") || route.endsWith("delete")) {
            orders.cancel(name);
        }
        if (route.endsWith("selection") || route.endsWith("-all")) {
            return cellOfSelection(route, name, user);
        }
        String input = inputOf(route).replace("NAME", name).replace('\'', '"');
        boolean isBody = input.startsWith("{");
        HttpResponse<String> answer =
                isBody ? cluster.ask(user, "POST", route, input) : cluster.ask(user, "GET", route + input, "");
        boolean isList = Set.of("/durable", "/durable/calls").contains(route);
        return switch (answer.statusCode()) {
            case 200 -> isList && !answer.body().contains("client/orders") ? "none" : "yes";
            case 403 -> "no";
            default -> answer.body();
        };
    }

    /// The order is for what `orders` has selected. `none` is a selection or an order that reaches no call.
    private String cellOfSelection(String route, String name, String user) throws Exception {
        String question =
                "/durable/selection?order=" + (route.contains("retry") ? "retry" : "cancel") + "&prefix=" + name;
        HttpResponse<String> answer = cluster.ask(route.endsWith("-all") ? "orders" : user, "POST", question, "");
        if (route.endsWith("-all")) {
            String token = answer.body().replaceAll("(?s).*(\"selection\"\\s*:\\s*\"[^\"]*\").*", "{$1}");
            answer = cluster.ask(user, "POST", route, token);
        }
        return switch (answer.statusCode()) {
            case 200 -> answer.body().matches("(?s).*\"(count|done)\"\\s*:\\s*1\\b.*") ? "yes" : "none";
            case 403 -> "no";
            default -> answer.body();
        };
    }

    private static String inputOf(String route) {
        return switch (route) {
            case "/durable" -> "";
            case "/durable/calls" -> "?prefix=NAME";
            case "/durable/call", "/durable/timeline" -> "?id=NAME";
            case "/durable/signal" -> "{'id': 'NAME', 'name': 'approval', 'json': '1'}";
            case "/durable/send" -> "{'id': 'NAME', 'topic': 'items', 'key': '1', 'json': '1'}";
            case "/durable/pause", "/durable/resume" -> "{'function': 'NAME'}";
            case "/durable/schedule/backfill" ->
                "{'name': 'NAME', 'from': '2021-01-01T00:00:00Z', 'to': '2021-01-02T00:00:00Z'}";
            default -> route.contains("schedule") ? "{'name': 'NAME'}" : "{'id': 'NAME'}";
        };
    }
}
