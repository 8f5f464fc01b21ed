package dev.hypha.graph;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/// The sections of a job file, as text. Values that are not text, unknown keys and duplicate keys are problems,
/// reported with their paths.
///
/// A section may be a single word where that is enough, as in `sink: none`. It may be empty, for example if all its
/// lines are comments. Merge keys (`<<: *name`) add the entries that are not there already. Top-level keys that begin
/// with `x-` hold content that other sections refer to.
final class JobSections {
    static final String NAME = "name";

    /// The sections, each with the key that a single word is the value of.
    private static final Map<String, Optional<String>> ALL = Map.of(
            "source", Optional.of("type"),
            "algorithm", Optional.of(NAME),
            "sink", Optional.of("type"),
            "state", Optional.of("type"),
            "graph", Optional.empty(),
            "execution", Optional.empty(),
            "checkpoint", Optional.empty());

    private static final String SEEDS = "algorithm.seeds";

    /// The keys that may have several values, which are joined with commas.
    private static final Set<String> LISTS = Set.of("source.columns", SEEDS);

    /// The keys that may have an entry for each table. Those become keys such as `tables.sales`.
    private static final Set<String> BY_TABLE = Set.of("source.tables", "source.columns", "source.formats");

    /// The spellings of null in YAML's core schema.
    private static final Set<String> NOTHING = Set.of("", "~", "null", "Null", "NULL");

    private static final String MERGE = "<<";
    private static final String ASIDE = "x-";
    private static final String DIGITS = "[0-9]+";

    private final Problems problems;
    private final Map<String, String> top = new HashMap<>();
    private final Map<String, Map<String, String>> sections = new HashMap<>();

    /// Reads the sections of a job.
    ///
    /// @param problems collects the errors
    JobSections(MappingNode job, Problems problems) {
        this.problems = problems;
        for (NodeTuple entry : entries(job, "")) {
            key("", entry).ifPresent(key -> readTop(key, entry));
        }
    }

    /// The job's name, if it has one.
    Optional<String> name() {
        return Optional.ofNullable(top.get(NAME));
    }

    /// The keys and values of a section; empty if it is missing.
    Map<String, String> get(String section) {
        return sections.getOrDefault(section, Map.of());
    }

    private void readTop(String key, NodeTuple entry) {
        if (key.startsWith(ASIDE)) {
            return;
        }
        Optional<String> word = ALL.getOrDefault(key, Optional.empty());
        if (key.equals(NAME)) {
            put("", key, top, entry.getValueNode());
            top.putIfAbsent(NAME, "nameless"); // it is there, and its error is reported already
        } else if (!ALL.containsKey(key)) {
            List<String> known = new ArrayList<>(ALL.keySet());
            known.add(NAME);
            problems.add(
                    key + " is unknown; there are " + known.stream().sorted().toList());
        } else if (sections.putIfAbsent(key, new LinkedHashMap<>()) != null) {
            problems.add(key + " is there twice");
        } else if (entry.getValueNode() instanceof MappingNode section) {
            read(key, section);
        } else if (word.isPresent() && isText(entry.getValueNode())) {
            put(key + ".", word.get(), section(key), entry.getValueNode());
        } else if (!isNothing(entry.getValueNode())) {
            problems.add(key + " has keys and values");
        }
    }

    private Map<String, String> section(String name) {
        return sections.computeIfAbsent(name, _ -> new LinkedHashMap<>());
    }

    private void read(String name, MappingNode section) {
        boolean flows = section.getFlowStyle() == FlowStyle.FLOW;
        Optional<NodeTuple> before = Optional.empty();
        String list = "";
        for (NodeTuple entry : entries(section, name)) {
            Optional<String> key = key(name, entry);
            if (key.isEmpty()) {
                continue;
            }
            if (flows && !list.isEmpty() && isNothing(entry.getValueNode())) {
                // {columns: 1,2} has the keys columns and 2.
                section(name).merge(list, key.get(), (some, more) -> some + "," + more);
                continue;
            }
            list = LISTS.contains(name + "." + key.get()) ? key.get() : "";
            Optional<String> cut = flows ? before.flatMap(last -> cutNumber(last, entry)) : Optional.empty();
            if (cut.isPresent()) {
                problems.add(name + "." + before.map(JobSections::name).orElse("") + " was "
                        + Options.commaRemedy(cut.get()));
            } else {
                put(name + ".", key.get(), section(name), entry.getValueNode());
            }
            before = Optional.of(entry);
        }
    }

    /// Detects a number that a comma has cut: `{damping: 0,85}` has the keys `damping` and `85`.
    private static Optional<String> cutNumber(NodeTuple before, NodeTuple entry) {
        boolean follows = before.getKeyNode() instanceof ScalarNode
                && isNothing(entry.getValueNode())
                && before.getValueNode()
                        .getEndMark()
                        .map(Mark::getIndex)
                        .equals(entry.getKeyNode().getStartMark().map(mark -> mark.getIndex() - 1));
        return follows
                        && before.getValueNode() instanceof ScalarNode whole
                        && entry.getKeyNode() instanceof ScalarNode rest
                        && whole.getValue().matches("[-+]?" + DIGITS)
                        && rest.getValue().matches(DIGITS + "([eE].*)?")
                ? Optional.of(whole.getValue() + "," + rest.getValue())
                : Optional.empty();
    }

    /// The entries of a mapping, including those that it merges from other mappings.
    private List<NodeTuple> entries(MappingNode mapping, String path) {
        return entries(mapping, path, Set.of(), new HashSet<>());
    }

    /// @param takers the mappings that merge this one, and that it must not merge itself
    /// @param taken the mappings that are merged already; to visit them again would take exponential time
    private List<NodeTuple> entries(MappingNode mapping, String path, Set<Node> takers, Set<Node> taken) {
        Set<Node> above = new HashSet<>(takers);
        above.add(mapping);
        List<NodeTuple> own = new ArrayList<>();
        List<Node> merged = new ArrayList<>();
        for (NodeTuple entry : mapping.getValue()) {
            if (entry.getKeyNode() instanceof ScalarNode key && key.getValue().equals(MERGE)) {
                merged.addAll(
                        entry.getValueNode() instanceof SequenceNode several
                                ? several.getValue()
                                : List.of(entry.getValueNode()));
            } else {
                own.add(entry);
            }
        }
        Set<String> known = new HashSet<>(own.stream().map(JobSections::name).toList());
        for (Node each : merged) {
            if (each instanceof MappingNode other && !above.contains(other)) {
                for (NodeTuple entry : taken.add(other) ? entries(other, path, above, taken) : List.<NodeTuple>of()) {
                    if (known.add(name(entry))) {
                        own.add(entry);
                    }
                }
            } else {
                problems.add((path.isEmpty() ? "" : path + ".") + "<< takes over keys and values, as in '<<: *name'");
            }
        }
        return own;
    }

    private static String name(NodeTuple entry) {
        return entry.getKeyNode() instanceof ScalarNode key ? key.getValue() : "";
    }

    /// Reads a key. A key that is not text is reported as a problem, and its entry is ignored.
    private Optional<String> key(String path, NodeTuple entry) {
        if (entry.getKeyNode() instanceof ScalarNode key) {
            return Optional.of(key.getValue());
        }
        String where = entry.getKeyNode()
                .getStartMark()
                .map(mark -> ", in line " + (mark.getLine() + 1))
                .orElse("");
        problems.add((path.isEmpty() ? "the job" : path) + " has a key that is no text" + where);
        return Optional.empty();
    }

    private void put(String prefix, String key, Map<String, String> section, Node node) {
        if (isNothing(node)) {
            problems.add(prefix + key + " has no value; give it one, or leave the key away");
        } else if (LISTS.contains(prefix + key)
                && node instanceof SequenceNode list
                && list.getValue().stream()
                        .allMatch(each -> SEEDS.equals(prefix + key) ? each instanceof ScalarNode : isText(each))) {
            List<String> elements = list.getValue().stream()
                    .map(each -> ((ScalarNode) each).getValue())
                    .toList();
            section.put(key, SEEDS.equals(prefix + key) ? ListText.join(elements) : String.join(",", elements));
        } else if (BY_TABLE.contains(prefix + key) && node instanceof MappingNode tables) {
            for (NodeTuple entry : entries(tables, prefix + key)) {
                key(prefix + key, entry)
                        .ifPresent(name -> put(prefix, key + "." + name, section, entry.getValueNode()));
            }
        } else if (!(node instanceof ScalarNode value)) {
            problems.add(prefix + key + " is a single value");
        } else if (section.putIfAbsent(key, value.getValue()) != null) {
            problems.add(prefix + key + " is there twice");
        }
    }

    private static boolean isText(Node node) {
        return node instanceof ScalarNode && !isNothing(node);
    }

    private static boolean isNothing(Node node) {
        return node instanceof ScalarNode value
                && value.getScalarStyle() == ScalarStyle.PLAIN
                && NOTHING.contains(value.getValue());
    }
}
