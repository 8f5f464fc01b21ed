package dev.hypha.rollout.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hypha.rollout.PlanPreview;
import dev.hypha.rollout.spi.Stage;
import dev.hypha.rollout.spi.Step;
import dev.hypha.text.Options;
import dev.hypha.text.YamlValues;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Checks a plan on a driver, and turns it into what is stored. It reports all mistakes together.
public final class PlanReader {
    /// The characters of the longest plan.
    public static final int LENGTH_MAX = 3_000_000;

    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9._-]{0,63}");
    private static final int TENANTS_MAX = 20_000;
    private static final int STAGES_MAX = 50;
    private static final int CONCURRENCY_MAX = 256;
    private static final int PLAN_BYTES_MAX = 200_000;
    private static final int TENANT_BYTES_MAX = 50_000;
    private static final int RULES_BYTES_MAX = 30_000;
    private static final int GATES_MAX = 200;
    private static final int WARNINGS_MAX = 20;
    private static final int WARNING_LENGTH_MAX = 400;
    private static final int LOCKS_MAX = 50;
    private static final int LOCK_LENGTH_MAX = 600;

    /// Estimates of what a task stores besides its assignment.
    private static final int TASK_BYTES = 1000;

    private static final int STAGE_BYTES = 180;

    private final ExtensionRegistry registry;
    private final Findings problems = new Findings();
    private final Findings warnings = new Findings();

    /// What a driver answers. Either the problems or the plan are empty.
    public record Checked(
            List<String> problems,
            Optional<PlanRecord> plan,
            List<TaskRecord.Assignment> tasks,
            Optional<PlanPreview> preview) {
        static Checked refused(List<String> problems) {
            return new Checked(problems, Optional.empty(), List.of(), Optional.empty());
        }

        /// Replaces the tasks by what they would change, and adds the warnings of that.
        public Checked withPreview(ExtensionRegistry registry, boolean showsSecrets) {
            if (plan.isEmpty()) {
                return this;
            }
            DryRun dryRun = new DryRun(registry, plan.get(), showsSecrets);
            PlanPreview changes = dryRun.of(tasks);
            PlanRules rules = PlanRules.of(plan.get());
            List<String> all = new ArrayList<>(rules.warnings());
            all.addAll(some(dryRun.warnings(tasks)));
            return new Checked(
                    problems, Optional.of(plan.get().with(rules.warningOf(all))), List.of(), Optional.of(changes));
        }
    }

    private static List<String> some(List<String> warnings) {
        return Stream.concat(
                        warnings.stream().limit(WARNINGS_MAX).map(each -> Texts.cut(each, WARNING_LENGTH_MAX)),
                        Stream.of("and " + (warnings.size() - WARNINGS_MAX) + " more warnings")
                                .filter(_ -> warnings.size() > WARNINGS_MAX))
                .toList();
    }

    public PlanReader(ExtensionRegistry registry) {
        this.registry = registry;
    }

    /// Checks a plan.
    ///
    /// @param suffix the end of its id
    /// @param application the driver's settings
    public Checked read(String plan, String suffix, Map<String, String> application) {
        Optional<Checked> read = YamlValues.read(plan, "the plan", LENGTH_MAX, this::problem)
                .map(tree -> read(
                        new Options("", tree, this::problem),
                        PlanNotation.review(plan, new Review(problems::add, warnings::add)),
                        suffix,
                        application));
        return problems.isEmpty()
                ? read.orElseThrow()
                : Checked.refused(problems.lines(
                        read.map(checked -> checked.tasks().size()).orElse(0)));
    }

    private Checked read(Options root, Set<String> numerals, String suffix, Map<String, String> application) {
        String name = name(root, "name");
        String id = name + "-" + suffix;
        Map<String, Object> own = Document.flatten(root.map("settings"));
        Set<String> overridden = own.keySet().stream().map(Options::bare).collect(Collectors.toSet());
        Map<String, Object> settings = new LinkedHashMap<>(new TreeMap<>(application));
        settings.keySet().removeIf(key -> overridden.contains(Options.bare(key)));
        settings.putAll(own);
        PlanRecord typed = new PlanRecord(
                id,
                name,
                Instant.now().truncatedTo(ChronoUnit.MILLIS),
                root.value("queue").isPresent() ? name(root, "queue") : id,
                root.number("max-concurrency", 1, CONCURRENCY_MAX, 1),
                root.texts("locks"),
                settings,
                registry.pinned(stages(root)),
                0);
        List<TaskRecord.Assignment> tasks = new ArrayList<>();
        List<TaskRecord.Assignment> tenants = tenants(root, id);
        PlanRules rules = new PlanRules(
                PlanRules.FORMAT,
                root.value("max-failures").map(_ -> root.number("max-failures", 1, TENANTS_MAX, 1)),
                root.value("max-retries").map(_ -> root.number("max-retries", 0, 1000, 0)),
                gates(root, tenants),
                numerals,
                List.of(),
                root.value("lists-in-brackets").map(_ -> root.flag("lists-in-brackets", false)));
        PlanRecord ruled = typed.with(rules);
        for (TaskRecord.Assignment each : tenants) {
            tasks.add(new TaskRecord.Assignment(
                    id, each.tenant(), tasks.size(), each.wave(), each.settings(), checkSteps(ruled, each)));
        }
        root.refuseUnknown();

        // What several tenants touch becomes a lock of the whole plan.
        Set<String> seen = new HashSet<>();
        Set<String> locks = new TreeSet<>(typed.locks());
        tasks.forEach(
                task -> task.locks().stream().filter(lock -> !seen.add(lock)).forEach(locks::add));
        long bytes = (long) size(List.of(typed, locks), PLAN_BYTES_MAX, "stages and settings")
                + size(rules, RULES_BYTES_MAX, "'waves' and the numbers with an exponent");
        for (TaskRecord.Assignment task : tasks) {
            bytes += size(task, TENANT_BYTES_MAX, "the settings of " + task.tenant())
                    + TASK_BYTES
                    + (long) STAGE_BYTES * typed.stages().size();
        }
        return new Checked(
                List.of(),
                Optional.of(new PlanRecord(
                                id,
                                name,
                                typed.submitted(),
                                typed.queue(),
                                typed.maxConcurrency(),
                                List.copyOf(locks),
                                settings,
                                typed.stages(),
                                bytes)
                        .with(rules.warningOf(some(warnings.lines(tasks.size()))))),
                tasks,
                Optional.empty());
    }

    private Map<Integer, PlanRules.Gate> gates(Options root, List<TaskRecord.Assignment> tenants) {
        Map<Integer, PlanRules.Gate> gates = new TreeMap<>();
        for (Options gate : root.value("waves").isEmpty() ? List.<Options>of() : elements(root, "waves", GATES_MAX)) {
            int wave = gate.text("wave").isEmpty() ? -1 : gate.number("wave", 0, TENANTS_MAX, -1);
            PlanRules.Gate read =
                    new PlanRules.Gate(gate.duration("wait", Duration.ZERO), gate.flag("approval", false));
            gate.refuseUnknown();
            if (wave < 0 || tenants.isEmpty()) {
                continue; // already reported
            }
            if (tenants.stream().noneMatch(tenant -> tenant.wave() == wave)) {
                gate.problem("wave", "is " + wave + ", but no tenant is in that wave");
            } else if (read.delay().isPositive() && wave == tenants.getFirst().wave()) {
                gate.problem("wait", "counts from the end of the lower waves, but wave " + wave + " is the first");
            } else if (gates.put(wave, read) != null) {
                root.problem("waves", "has wave " + wave + " twice");
            }
        }
        return gates;
    }

    private List<Stage> stages(Options root) {
        List<Stage> stages = new ArrayList<>();
        for (Options stage : elements(root, "stages", STAGES_MAX)) {
            if (stage.value("type").isPresent()) {
                stages.addAll(registry.createStages(stage));
                continue;
            }
            Map<String, Object> health = stage.value("health").orElse("") instanceof String type && !type.isEmpty()
                    ? Map.of("type", type)
                    : stage.map("health");
            stages.add(new Stage(
                    name(stage, "name"),
                    stage.list("steps").stream()
                            .map(step -> mapOf(step, "type"))
                            .toList(),
                    health));
            stage.refuseUnknown();
        }
        if (problems.isEmpty() && (stages.isEmpty() || stages.size() > STAGES_MAX)) {
            root.problem("stages", "must result in 1 to " + STAGES_MAX + " stages, not " + stages.size());
        }
        stages.stream()
                .filter(stage -> stage.steps().isEmpty())
                .forEach(stage -> problem("stages[" + stage.name() + "].steps needs at least one step"));
        refuseRepeated(root, "stages", stages.stream().map(Stage::name));
        return stages;
    }

    private List<TaskRecord.Assignment> tenants(Options root, String plan) {
        List<TaskRecord.Assignment> tenants = new ArrayList<>();
        for (Options tenant : elements(root, "tenants", TENANTS_MAX)) {
            tenants.add(new TaskRecord.Assignment(
                    plan,
                    name(tenant, "name"),
                    0,
                    tenant.number("wave", 0, TENANTS_MAX, 1),
                    Document.flatten(tenant.map("settings")),
                    List.of()));
            tenant.refuseUnknown();
        }
        refuseRepeated(root, "tenants", tenants.stream().map(TaskRecord.Assignment::tenant));
        tenants.sort(Comparator.comparingInt(TaskRecord.Assignment::wave));
        return tenants;
    }

    /// Creates all steps and checks of a tenant, and returns its locks.
    private List<String> checkSteps(PlanRecord plan, TaskRecord.Assignment tenant) {
        Consumer<String> own = text -> problems.add(text, tenant.tenant());
        Review review = new Review(own, text -> warnings.add(text, tenant.tenant()));
        TenantPlan resolved = new TenantPlan(registry, plan, tenant, own);
        Set<String> locks =
                new LinkedHashSet<>(List.of("tenant " + tenant.tenant().toLowerCase(Locale.ROOT)));
        var unusedVersion = resolved.version();
        for (int stage = 0; stage < plan.stages().size(); stage++) {
            String path = "stages[" + plan.stages().get(stage).name() + "]";
            resolved.health(stage).ifPresent(poll -> poll.review(review.at(path + ".health")));
            for (int index = 0; index < plan.stages().get(stage).steps().size(); index++) {
                Step step = resolved.step(stage, index, "key", 0).step();
                locks.addAll(step.touches());
                switch (step) {
                    case SetConfiguration edit -> edit.review(review.at(path + ".steps[" + index + "]"));
                    case HealthPoll poll -> poll.review(review.at(path + ".steps[" + index + "]"));
                    default -> {}
                }
            }
        }
        resolved.reviewLists(review);
        resolved.settings().reviewUnused(plan.settings(), tenant.settings(), review);
        if (locks.size() > LOCKS_MAX
                || locks.stream()
                        .anyMatch(lock -> lock.length() > LOCK_LENGTH_MAX
                                || !UTF_8.newEncoder().canEncode(lock))) {
            own.accept("the steps of a tenant may touch up to " + LOCKS_MAX + " things, with names of up to "
                    + LOCK_LENGTH_MAX + " whole characters");
        }
        return List.copyOf(locks);
    }

    private List<Options> elements(Options root, String key, int max) {
        List<?> list = root.list(key);
        if (list.isEmpty() || list.size() > max) {
            root.problem(key, "must have 1 to " + max + " elements, not " + list.size());
            return List.of();
        }
        return IntStream.range(0, list.size())
                .mapToObj(i -> new Options(key + "[" + i + "]", mapOf(list.get(i), "name"), this::problem))
                .toList();
    }

    /// A single value is short for a map with one key.
    private static Map<String, Object> mapOf(Object element, String key) {
        Map<String, Object> map = new LinkedHashMap<>();
        (element instanceof Map<?, ?> given ? given : Map.of(key, element))
                .forEach((name, value) -> map.put(name.toString(), value));
        return map;
    }

    private static String name(Options options, String key) {
        String name = options.text(key);
        if (!name.isEmpty() && !NAME.matcher(name).matches()) {
            options.problem(
                    key,
                    "must have 1 to 64 of the characters a-z A-Z 0-9 . _ - and begin with a letter or digit, was '"
                            + Texts.cut(name, 80) + "'");
        }
        return name;
    }

    private static void refuseRepeated(Options root, String key, Stream<String> names) {
        Set<String> seen = new HashSet<>();
        names.filter(name -> !name.isEmpty() && !seen.add(name.toLowerCase(Locale.ROOT)))
                .forEach(name -> root.problem(key, "has '" + name + "' twice"));
    }

    private int size(Object value, int max, String what) {
        int bytes = Texts.json(value).getBytes(UTF_8).length;
        if (bytes > max) {
            problem(what + " take " + bytes + " bytes, and the limit is " + max);
        }
        return bytes;
    }

    private void problem(String text) {
        problems.add(text);
    }
}
