package dev.hypha.rollout.internal;

import dev.hypha.rollout.spi.Stage;
import dev.hypha.rollout.spi.Step;
import dev.hypha.text.Options;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The stages of a plan for one tenant: replaces each `${name}` by its setting, and creates the steps and checks.
final class TenantPlan {
    private static final Pattern REFERENCE = Pattern.compile("(\\$?)\\$\\{([^{}]*)}");
    private static final int DEPTH_MAX = 8;
    private static final int LENGTH_MAX = 1_000_000;
    private static final String HEALTH = "health.";
    private static final String EXPECT = "expect.";

    /// The text before and after a whole value of YAML, JSON or TOML.
    private static final Pattern BEFORE_VALUE = Pattern.compile("(?s).*(:\\s|\":|\\s=\\s)");

    private static final Pattern AFTER_VALUE = Pattern.compile("[ \\t]*($|[\\r\\n,}#])");

    private final ExtensionRegistry registry;
    private final List<Stage> stages;
    private final Consumer<String> problems;
    private final Settings settings = new Settings();
    private final PlanRules rules;

    /// Where a list was joined with commas.
    private final Set<String> joinedLists = new TreeSet<>();

    /// The settings `health.*`, by their keys as typed.
    private final Map<String, Object> health = new TreeMap<>(Comparator.comparing(Options::bare));

    private int room;

    /// Whether the options of `set-configuration` are being resolved, and whether its document has lists in brackets.
    private boolean inEdit;

    private boolean hasBrackets;

    record TimedStep(String type, Step step, Duration timeout) {}

    /// Combines the settings. Later ones override earlier ones: the application's, the plan's, the tenant's.
    TenantPlan(ExtensionRegistry registry, PlanRecord plan, TaskRecord.Assignment tenant, Consumer<String> problems) {
        this.registry = registry;
        this.stages = plan.stages();
        this.problems = problems;
        this.rules = PlanRules.of(plan);
        for (Map<String, ?> source : List.<Map<String, ?>>of(
                plan.settings(), tenant.settings(), Map.of("tenant", tenant.tenant(), "plan", plan.id()))) {
            settings.override(source);
            source.forEach((key, value) -> {
                if (Options.bare(key).startsWith(HEALTH)) {
                    health.put(key.substring(key.indexOf('.') + 1), value);
                } else if (Options.bare(key).equals("health")) {
                    health.put("type", value);
                }
            });
        }
        settings.get("version").ifPresent(version -> health.putIfAbsent("version", version));
    }

    Settings settings() {
        return settings;
    }

    Optional<String> version() {
        return Optional.of(options(
                                "settings",
                                Map.of("version", settings.get("version").orElse("")))
                        .text("version", ""))
                .filter(text -> !text.isEmpty())
                .map(text -> Texts.cut(text, 100));
    }

    TimedStep step(int stage, int index, String key, long token) {
        settings.override(Map.of("step.key", key, "step.token", token));
        String path = path(stage) + ".steps[" + index + "]";
        Map<String, Object> given = stages.get(stage).steps().get(index);
        Options options = options(path, given);
        String type = options.text("type", "");
        if (Options.bare(type).equals(Options.bare(SetConfiguration.TYPE))) {
            options = editOptions(path, given, options);
        }
        if (Options.bare(type).equals(Options.bare(HealthPoll.STEP))) {
            Map<String, Object> own = new HashMap<>(given);
            own.keySet().removeIf(each -> Options.bare(each).equals("type"));
            if (Options.bare(health.getOrDefault("type", "").toString()).equals("none")) {
                own.put("type", "http");
            }
            return new TimedStep(
                    type,
                    registry.createStep(type, healthOptions(path, own)),
                    Duration.ofDays(30)); // its tries limit it
        }
        Duration usual = options(
                        "settings",
                        Map.of("step.timeout", settings.get("step.timeout").orElse("10m")))
                .duration("step.timeout", Duration.ofMinutes(10));
        Duration timeout = options.duration("timeout", usual);
        return new TimedStep(type, registry.createStep(type, options), timeout);
    }

    /// Resolves the options again, now that it is known that their values go into a document.
    private Options editOptions(String path, Map<String, Object> given, Options plain) {
        inEdit = true;
        hasBrackets = !plain.text("format", plain.text("target", "")).matches("(?is).*(properties|\\.ini)");
        try {
            Options options = options(path, given);
            var unusedButKnown = options.value("type");
            return options;
        } finally {
            inEdit = false;
        }
    }

    Optional<HealthPoll> health(int stage) {
        return registry.createPoll(
                healthOptions(path(stage) + ".health", stages.get(stage).health()));
    }

    private String path(int stage) {
        return "stages[" + stages.get(stage).name() + "]";
    }

    private Options healthOptions(String path, Map<String, Object> own) {
        Map<String, Object> all = new TreeMap<>(Comparator.comparing(Options::bare));
        Map<String, Object> expected = new LinkedHashMap<>();
        health.forEach((key, value) -> {
            if (Options.bare(key).startsWith(EXPECT)) { // settings are flat
                expected.put(key.substring(key.indexOf('.') + 1), value);
                all.put("expect", expected);
            } else {
                all.put(key, value);
            }
        });
        all.putAll(own);
        return options(path, all);
    }

    private Options options(String path, Map<String, Object> given) {
        room = LENGTH_MAX;
        return new Options(path, resolveAll(path, given, 0), problems);
    }

    private Map<String, Object> resolveAll(String path, Map<?, ?> given, int depth) {
        Map<String, Object> resolved = new LinkedHashMap<>();
        given.forEach((key, value) ->
                resolved.put(resolve(path, key, depth).toString(), resolve(path + "." + key, value, depth)));
        return resolved;
    }

    /// A value that is one reference keeps the type of its setting. `$${` stands for `${`.
    private Object resolve(String path, Object value, int depth) {
        room -= 1 + (value instanceof String text ? text.length() : 0);
        if (value instanceof Map<?, ?> map) {
            return resolveAll(path, map, depth);
        } else if (value instanceof List<?> list) {
            return list.stream().map(each -> resolve(path, each, depth)).toList();
        } else if (!value.toString().contains("${")) {
            return inEdit && value instanceof String text && rules.numerals().contains(text)
                    ? new Literal(text)
                    : value;
        }
        Matcher reference = REFERENCE.matcher(value.toString());
        if (reference.matches() && reference.group(1).isEmpty()) {
            return setting(path, reference.group(2), depth);
        }
        return reference.replaceAll(found -> Matcher.quoteReplacement(
                found.group(1).isEmpty()
                        ? inText(path, value.toString(), found, setting(path, found.group(2), depth))
                        : found.group().substring(1)));
    }

    /// A list is joined with commas, unless it is a whole value in a document that writes lists in brackets.
    private String inText(String path, String text, MatchResult reference, Object value) {
        if (rules.listsInBrackets().orElse(false) || isWholeValue(path, text, reference)) {
            return value.toString();
        } else if (value instanceof List && rules.listsInBrackets().isEmpty()) {
            joinedLists.add(path + " gets the list " + reference.group());
        }
        return Texts.joined(value);
    }

    /// Warns of the lists in the texts that were resolved, if the plan does not say how they are written.
    void reviewLists(Review review) {
        joinedLists.forEach(
                place -> review.warn(place + " as a,b; set 'lists-in-brackets' to yes for [a, b], or to no"));
    }

    private boolean isWholeValue(String path, String text, MatchResult reference) {
        return inEdit
                && hasBrackets
                && Options.bare(path).endsWith(".content")
                && BEFORE_VALUE
                        .matcher(text)
                        .region(Math.max(0, reference.start() - 3), reference.start())
                        .matches()
                && AFTER_VALUE
                        .matcher(text)
                        .region(reference.end(), text.length())
                        .lookingAt();
    }

    private Object setting(String path, String name, int depth) {
        @Nullable Object value = settings.get(name).orElse(null);
        if (value == null) {
            problems.accept(path + " uses ${" + name + "}, which is not set; add it to 'settings', or write $${" + name
                    + "} to keep the text");
        } else if (depth > DEPTH_MAX || room < 0) {
            problems.accept(path + " uses ${" + name + "}, which refers to itself or grows too large");
        } else {
            return resolve(path, value, depth + 1);
        }
        return "";
    }
}
