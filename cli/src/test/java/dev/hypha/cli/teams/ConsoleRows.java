package dev.hypha.cli.teams;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hypha.testkit.internal.Await;
import java.io.IOException;
import java.net.http.HttpResponse;

/// The rows of the console's own routes, and of the libraries whose objects have no owner. A request counts as allowed
/// if it is not denied, also where its object does not exist. The task is one that `orders` has submitted.
final class ConsoleRows {
    static final Table OWN = new Table("""
            GET /session                          yes yes yes yes yes
            GET /overview                         no  no  no  yes yes
            GET /metrics                          no  no  no  yes yes
            GET /events                           no  no  no  yes yes
            GET /timeline                         no  no  no  yes yes
            GET /batches                          no  no  no  yes yes
            GET /batches/{id}                     no  no  no  yes yes
            GET /connections                      no  no  no  yes yes
            GET /nodes                            no  no  no  yes yes
            GET /functions                        no  no  no  yes yes
            GET /tasks                            no  no  no  yes yes
            GET /ended-tasks                      no  no  no  yes yes
            GET /failed-calls                     no  no  no  yes yes
            GET /tasks/{id}                       no  no  yes yes yes
            GET /tasks/{id}/explain               no  no  no  yes yes
            GET /tasks/{id}/logs                  no  no  no  yes yes
            GET /tasks/{id}/stack                 no  no  no  yes yes
            GET /tasks/{id}/tree                  no  no  no  yes yes
            POST /tasks                           no  no  yes no  yes
            POST /tasks/{id}/cancel               no  no  yes no  yes
            POST /nodes/{name}/cordon             no  no  no  no  yes
            POST /nodes/{name}/uncordon           no  no  no  no  yes
            POST /nodes/{name}/labels             no  no  no  no  yes
            POST /nodes/{name}/taints             no  no  no  no  yes
            POST /nodes/{name}/drain              no  no  no  no  yes
            GET /coordination                     no  no  no  yes yes
            GET /locks                            no  no  no  yes yes
            GET /spaces                           no  no  no  yes yes
            GET /registers/{space}                no  no  no  no  yes
            POST /registers/{space}/put           no  no  no  no  yes
            POST /registers/{space}/delete        no  no  no  no  yes
            POST /registers/{space}/delete-prefix no  no  no  no  yes
            POST /lock-release                    no  no  no  no  yes
            """);

    /// `/sql/running` and `/sql/cancel` reach only the user's own queries.
    static final Table OF_LIBRARIES = new Table("""
            GET /alerts             no  no  no  yes yes
            GET /alerts/{id}        no  no  no  yes yes
            GET /silences           no  no  no  yes yes
            POST /silences          no  no  no  no  yes
            POST /silences/{id}/end no  no  no  no  yes
            GET /ledgers            no  no  no  yes yes
            GET /processes          no  no  no  yes yes
            GET /units              no  no  no  yes yes
            GET /values             no  no  no  yes yes
            POST /wasm              no  no  no  no  yes
            POST /sql               no  no  no  yes yes
            GET /sql/running        yes yes yes yes yes
            POST /sql/cancel        yes yes yes yes yes
            """);

    private static final String TASK = "{\"function\": \"shop.Orders.%s\"}";

    private ConsoleRows() {}

    /// Lets `orders` submit a task, and returns its id once it runs.
    static String startTask(TeamCluster cluster) throws IOException {
        HttpResponse<String> answer = cluster.ask("orders", "POST", "/tasks", TASK.formatted("hold"));
        String id = new ObjectMapper().readTree(answer.body()).path("id").asText();
        assertFalse(id.isEmpty(), answer.body());
        Await.until(() ->
                cluster.ask("operator", "GET", "/tasks/" + id + "/stack", "").statusCode() == 200);
        return id;
    }

    static String cell(TeamCluster cluster, String row, String caller) throws IOException {
        if (!row.contains("/tasks/{id}")) {
            return cell(cluster, row, caller, "absent");
        }
        String task = startTask(cluster);
        String cell = cell(cluster, row, caller, task);
        var _ = cluster.ask("operator", "POST", "/tasks/" + task + "/cancel", "");
        return cell;
    }

    private static String cell(TeamCluster cluster, String row, String caller, String object) throws IOException {
        String[] words = row.split(" ", 2);
        HttpResponse<String> answer = cluster.ask(
                caller,
                words[0],
                words[1].replaceAll("\\{\\w+}", object),
                bodyOf(row).replace('\'', '"'));
        return switch (answer.statusCode()) {
            case 200, 201, 202, 404, 409 -> "yes";
            case 403 -> "no";
            default -> answer.statusCode() + " " + answer.body();
        };
    }

    private static String bodyOf(String row) {
        return switch (row) {
            case "POST /tasks" -> TASK.formatted("pack");
            case "POST /nodes/{name}/labels", "POST /nodes/{name}/taints" -> "{'changes': ['spot-']}";
            case "POST /registers/{space}/put" -> "{'key': 'a', 'json': '1'}";
            case "POST /registers/{space}/delete" -> "{'key': 'a'}";
            case "POST /registers/{space}/delete-prefix" -> "{'prefix': 'a'}";
            case "POST /lock-release" -> "{'name': 'absent', 'token': 1}";
            case "POST /silences" -> "{'node': 'absent', 'forSeconds': 60, 'comment': 'repairs'}";
            case "POST /wasm" -> "{'module': 'absent', 'export': 'run', 'input': ''}";
            case "POST /sql" -> "{'query': 'select name from nodes'}";
            case "POST /sql/cancel" -> "{'id': 'absent'}";
            default -> "";
        };
    }
}
