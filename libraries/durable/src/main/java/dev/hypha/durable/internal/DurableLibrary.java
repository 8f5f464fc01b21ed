package dev.hypha.durable.internal;

import static dev.hypha.spi.internal.DeclaredMetric.counter;
import static dev.hypha.spi.internal.DeclaredMetric.gauge;

import dev.hypha.durable.internal.worker.WorkflowRules;
import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.DeclaredKey.Kind;
import dev.hypha.spi.internal.DeclaredMetric;
import dev.hypha.spi.internal.Durations;
import dev.hypha.spi.internal.Library;
import dev.hypha.spi.internal.Section;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The section `durable` of the configuration, and the metrics of a worker.
public final class DurableLibrary implements Library {
    static final String SECTION = "durable";

    public static final String SCHEMA_RULE = "1 to 63 of the characters a-z A-Z 0-9 _ -";
    static final DeclaredKey PATH = new DeclaredKey(
            "durable.path", Kind.PATH, "", "The SQLite file in which the workers of one machine keep durable calls.");
    static final DeclaredKey URL = new DeclaredKey(
            "durable.url", Kind.TEXT, "", "The PostgreSQL database of durable calls, as jdbc:postgresql://host/name.");
    static final DeclaredKey USERNAME =
            new DeclaredKey("durable.username", Kind.TEXT, "", "The user of that database.");
    static final DeclaredKey PASSWORD_FILE =
            new DeclaredKey("durable.password-file", Kind.PATH, "", "A file whose first line is the password.");
    static final DeclaredKey PASSWORD_VARIABLE = new DeclaredKey(
            "durable.password-variable", Kind.TEXT, "", "The environment variable that contains the password.");
    static final DeclaredKey SCHEMA = new DeclaredKey(
            "durable.schema",
            Kind.TEXT,
            "",
            "The schema of the tables in PostgreSQL; by default they are looked for on the search path.");
    static final DeclaredKey CONCURRENCY = new DeclaredKey(
            "durable.concurrency", Kind.NUMBER, "50", "How many durable calls a worker runs at once; 0 for none.");
    static final DeclaredKey FIT_TO_POOL = new DeclaredKey(
            "durable.fit-to-pool",
            Kind.FLAG,
            "false",
            "Whether a worker runs at most half as many durable calls as the application's pool has connections.");
    static final DeclaredKey WAITING_BYTES = new DeclaredKey(
            "durable.waiting-bytes",
            Kind.SIZE,
            "",
            "The heap that waiting parents may take; by default a quarter of it.");
    static final DeclaredKey LEASE = new DeclaredKey(
            "durable.lease",
            Kind.DURATION,
            "15s",
            "How long a worker may be silent before others take over its calls.");
    static final DeclaredKey RETENTION = new DeclaredKey(
            "durable.retention", Kind.DURATION, "7d", "How long calls stay that have succeeded or were cancelled.");
    static final DeclaredKey STRICT_SIGNALS = new DeclaredKey(
            "durable.strict-signals",
            Kind.FLAG,
            "false",
            "Whether a signal with a field that looks misspelt blocks its call, instead of a warning.");
    static final DeclaredKey STRICT_REPLAY = new DeclaredKey(
            "durable.strict-replay",
            Kind.FLAG,
            "false",
            "Whether a replay that differs is blocked also with unchanged code, and for differences that may be harmless.");
    static final DeclaredKey LENIENT_REPLAY = new DeclaredKey(
            "durable.lenient-replay",
            Kind.FLAG,
            "false",
            "Whether changed code that leaves messages, steps or markers behind only gets a warning.");
    static final DeclaredKey CANCEL_DELAY = new DeclaredKey(
            "durable.cancel-delay",
            Kind.DURATION,
            "30s",
            "How long a cancel waits for a workflow that has continued as new to store its compensations again.");
    static final DeclaredKey KEEP_OPTIONS = new DeclaredKey(
            "durable.keep-options",
            Kind.FLAG,
            "true",
            "Whether a workflow that continues as new keeps all its options, and not only its retries.");
    static final DeclaredKey STORE_EXCEPTION_FIELDS = new DeclaredKey(
            "durable.store-exception-fields",
            Kind.FLAG,
            "",
            "Whether a failure is stored with the fields of its exception; by default it is, with a warning.");

    private static final Pattern SECRETS =
            Pattern.compile("[?&](user|password|sslpassword)=|//[^/]*@", Pattern.CASE_INSENSITIVE);

    /// For [java.util.ServiceLoader].
    public DurableLibrary() {}

    @Override
    public String section() {
        return SECTION;
    }

    @Override
    public List<DeclaredKey> keys() {
        return List.of(
                PATH,
                URL,
                USERNAME,
                PASSWORD_FILE,
                PASSWORD_VARIABLE,
                SCHEMA,
                CONCURRENCY,
                FIT_TO_POOL,
                WAITING_BYTES,
                LEASE,
                RETENTION,
                STRICT_SIGNALS,
                STRICT_REPLAY,
                LENIENT_REPLAY,
                CANCEL_DELAY,
                KEEP_OPTIONS,
                STORE_EXCEPTION_FIELDS);
    }

    @Override
    public Map<String, String> check(Section section) {
        Map<String, String> values = section.values();
        checkStore(section, values);
        if (!isSchema(values.getOrDefault(SCHEMA.text(), "public"))) {
            section.refuseValue(SCHEMA, SCHEMA_RULE);
        }
        long concurrency = Long.parseLong(values.get(CONCURRENCY.text()));
        if (concurrency < 0 || concurrency > Integer.MAX_VALUE) {
            section.refuseValue(CONCURRENCY, "from 0 to " + Integer.MAX_VALUE);
        }
        if (Long.parseLong(values.getOrDefault(WAITING_BYTES.text(), "0")) < 0) {
            section.refuseValue(WAITING_BYTES, "at least 0");
        }
        Duration lease = Duration.parse(values.get(LEASE.text()));
        if (lease.compareTo(Duration.ofSeconds(1)) < 0 || lease.compareTo(Duration.ofDays(1)) > 0) {
            section.refuseValue(LEASE, "from 1s to 1d");
        }
        if (Duration.parse(values.get(RETENTION.text())).compareTo(Duration.ofMinutes(1)) < 0) {
            section.refuseValue(RETENTION, "at least 1m");
        }
        if (isSet(values, STRICT_REPLAY) && isSet(values, LENIENT_REPLAY)) {
            section.refuse(LENIENT_REPLAY, "cannot be given together with durable.strict-replay; remove one");
        }
        return values;
    }

    public static boolean isSchema(String name) {
        return name.matches("[\\w-]{1,63}");
    }

    /// Options that ask for a strict replay win over a configuration that is lenient.
    static WorkflowRules workflowRules(Map<String, String> settings) {
        WorkflowRules.Replays unlessStrict =
                isSet(settings, LENIENT_REPLAY) ? WorkflowRules.Replays.LENIENT : WorkflowRules.Replays.BY_CODE;
        return new WorkflowRules(
                isSet(settings, STRICT_SIGNALS),
                isSet(settings, STRICT_REPLAY) ? WorkflowRules.Replays.STRICT : unlessStrict,
                Durations.parse(settings.getOrDefault(CANCEL_DELAY.text(), CANCEL_DELAY.defaultText())),
                isSet(settings, KEEP_OPTIONS));
    }

    private static boolean isSet(Map<String, String> settings, DeclaredKey flag) {
        return Boolean.parseBoolean(settings.getOrDefault(flag.text(), flag.defaultText()));
    }

    private static void checkStore(Section section, Map<String, String> values) {
        @Nullable String url = values.get(URL.text());
        if (url == null) {
            Stream.of(USERNAME, PASSWORD_FILE, PASSWORD_VARIABLE)
                    .filter(key -> values.containsKey(key.text()))
                    .forEach(key -> section.refuse(key, "needs durable.url"));
        } else if (SECRETS.matcher(url).find()) { // the message must not show it
            section.refuse(URL, "must have no user and no password; give durable.username and durable.password-file");
        } else if (!url.startsWith("jdbc:postgresql:")) {
            section.refuse(URL, "must be jdbc:postgresql://host:port/database; for SQLite give durable.path");
        } else if (values.containsKey(PATH.text())) {
            section.refuse(PATH, "cannot be given together with durable.url; remove one");
        } else if (values.containsKey(PASSWORD_FILE.text()) && values.containsKey(PASSWORD_VARIABLE.text())) {
            section.refuse(PASSWORD_FILE, "cannot be given together with durable.password-variable; remove one");
        }
    }

    @Override
    public List<DeclaredMetric> metrics() {
        return List.of(
                gauge("hypha.durable.oldest.due", "s", "How long the oldest durable call has been ready for a worker."),
                gauge("hypha.durable.oldest.held", "s", "How long the oldest durable call has waited for its limit."),
                gauge("hypha.durable.dead.letters", "{call}", "Durable calls of the store that have failed for good."),
                gauge("hypha.durable.store.up", "{store}", "1 if the worker could renew its lease, else 0."),
                gauge("hypha.durable.running", "{call}", "Durable calls that take a slot of this worker."),
                gauge("hypha.durable.waiting", "{call}", "Durable calls that sleep or wait on this worker."),
                counter("hypha.durable.runs", "{run}", "Runs of durable calls that this worker has reported.")
                        .by("hypha.outcome"));
    }

    @Override
    public List<String> quietLoggers() {
        return List.of("com.zaxxer.hikari");
    }

    @Override
    public boolean usesJackson() {
        return true;
    }
}
