package dev.hypha.bench.files;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// Generates the access logs of four servers, with 1,000 events in each second. Few of the 2,000 pages get most views,
/// and about 10,000 users are active at a time.
public final class AccessLogs {
    private static final int SERVERS = 4;
    private static final long START = Instant.parse("2026-03-01T00:00:00Z").toEpochMilli();
    private static final List<String> AGENTS =
            List.of("Mozilla/5.0 (X11; Linux x86_64)", "curl/8.5.0", "Mozilla/5.0 (iPhone; CPU iPhone OS 18_1)");

    private final SplittableRandom random = new SplittableRandom(1);
    private long number;

    /// Begins with the first event.
    public AccessLogs() {}

    /// The next event.
    public View next() {
        View view = new View(
                "/products/" + (int) (2000 * Math.pow(random.nextDouble(), 3)),
                number / 40 + random.nextInt(10_000),
                Instant.ofEpochMilli(START + number / 2 * 2),
                random.nextInt(1000));
        number++;
        return view;
    }

    /// An event as JSON, without a line end.
    public static String json(View view) {
        return "{\"page\":\"" + view.page() + "\",\"user\":" + view.user() + ",\"at\":\"" + view.at() + "\",\"millis\":"
                + view.millis() + ",\"agent\":\"" + agent(view) + "\"}";
    }

    private static String agent(View view) {
        return AGENTS.get(view.millis() % AGENTS.size());
    }

    /// Writes the folders that the queries read, and counts the results of each in a plain loop.
    static Map<Query, Long> write(Path folder, int events) throws IOException {
        List<Writer> json = new ArrayList<>();
        List<Writer> csv = new ArrayList<>();
        for (int server = 0; server < SERVERS; server++) {
            json.add(open(folder, Query.COUNT_JSON, server + ".jsonl"));
            csv.add(open(folder, Query.COUNT_CSV, server + ".csv").append("page,user,at,millis,agent\n"));
        }
        AccessLogs logs = new AccessLogs();
        Map<String, Long> lastMinutes = new HashMap<>();
        Map<Long, Long> lastViews = new HashMap<>();
        long counts = 0;
        long slow = 0;
        long sessions = 0;
        try (Writer one = open(folder, Query.COUNT_ONE_FILE, "all.jsonl")) {
            for (int event = 0; event < events; event++) {
                View view = logs.next();
                String line = json(view) + "\n";
                one.write(line);
                json.get(event % SERVERS).write(line);
                csv.get(event % SERVERS)
                        .write(view.page() + "," + view.user() + "," + view.at() + "," + view.millis() + ","
                                + agent(view) + "\n");
                long time = view.at().toEpochMilli();
                @Nullable Long before = lastViews.put(view.user(), time);
                counts += Objects.equals(lastMinutes.put(view.page(), time / 60_000), time / 60_000) ? 0 : 1;
                slow += view.millis() >= Query.SLOW_MILLIS ? 1 : 0;
                sessions += before == null || time - before > Query.GAP_MILLIS ? 1 : 0;
            }
        } finally {
            for (int server = 0; server < SERVERS; server++) {
                json.get(server).close();
                csv.get(server).close();
            }
        }
        return Map.of(
                Query.COUNT_JSON,
                counts,
                Query.COUNT_CSV,
                counts,
                Query.COUNT_ONE_FILE,
                counts,
                Query.FILTER,
                slow,
                Query.SESSIONS,
                sessions);
    }

    private static Writer open(Path folder, Query query, String name) throws IOException {
        return Files.newBufferedWriter(
                Files.createDirectories(folder.resolve(query.folder)).resolve(name));
    }
}
