package dev.hypha.sql.duckdb.internal.files;

import dev.hypha.Call;
import dev.hypha.Failure;
import dev.hypha.NodeId;
import dev.hypha.cluster.Answers;
import dev.hypha.spi.Catalogue;
import dev.hypha.sql.SqlException;
import dev.hypha.sql.duckdb.internal.process.Session;
import dev.hypha.sql.internal.Deadline;
import dev.hypha.sql.internal.QueryCalls;
import dev.hypha.sql.internal.ReportDraft;
import dev.hypha.sql.internal.Values;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds out which workers have the files of a table, and which columns these have. For one query; not thread safe.
public final class ClusterFiles {
    private final QueryCalls calls;
    private final ReportDraft report;
    private final Map<NodeId, FileFunctions.Listing> listings = new TreeMap<>();
    private final Map<NodeId, Failure> unanswered = new TreeMap<>();
    private boolean mayGuess;

    /// A table of files on workers.
    ///
    /// @param holders the workers whose rows it has
    /// @param spares workers with the same files as the only holder
    public record Spread(String name, List<TableColumn> columns, List<NodeId> holders, List<NodeId> spares) {}

    private ClusterFiles(QueryCalls calls, ReportDraft report) {
        this.calls = calls;
        this.report = report;
    }

    /// Asks all workers for their tables.
    ///
    /// @param wanted the names in the query
    public static ClusterFiles list(QueryCalls calls, ReportDraft report, Collection<String> wanted)
            throws InterruptedException {
        ClusterFiles files = new ClusterFiles(calls, report);
        Collection<NodeId> next = calls.workers();
        while (!next.isEmpty()) {
            Answers<FileFunctions.Listing> answers =
                    calls.ask(next, _ -> FileFunctionsCalls.files(List.copyOf(wanted)), calls.patience());
            files.listings.putAll(answers.answered());
            files.unanswered.putAll(answers.unanswered());
            next = answers.answered().values().stream()
                    .flatMap(listing -> listing.workers().stream())
                    .filter(node -> !files.listings.containsKey(node) && !files.unanswered.containsKey(node))
                    .collect(Collectors.toSet());
        }
        return files;
    }

    /// The catalogue of the functions that this class calls.
    public static Catalogue catalogue() {
        return new FileFunctionsCatalogue();
    }

    /// Whether a worker could describe a table by only the partitions that the query needs, and has not.
    public boolean mayGuess() {
        return mayGuess;
    }

    /// The tables that the user may read.
    public Set<String> names() {
        return listings.values().stream()
                .flatMap(each -> each.tables().keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// The workers that have a table, and let the user read it.
    public List<NodeId> holders(String table) {
        return listings.entrySet().stream()
                .filter(each -> each.getValue().tables().containsKey(table))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Whether any holder of a table has all its rows. Holders must agree on that, because rows would otherwise be
    /// lost or doubled.
    public boolean isSameOnAll(String table) {
        List<String> buckets = listings.values().stream()
                .flatMap(each -> Stream.ofNullable(each.buckets().get(table)))
                .toList();
        if (buckets.size() > 1
                && buckets.size() == holders(table).size()
                && Set.copyOf(buckets).size() == 1) {
            return true;
        }
        Set<Boolean> declared = listings.values().stream()
                .flatMap(each -> Stream.ofNullable(each.tables().get(table)))
                .collect(Collectors.toSet());
        if (declared.size() > 1) {
            throw SqlException.Kind.FILE.because("only some of " + holders(table) + " have " + table
                    + " in sql.same-on-all; put it there on all of them or on none");
        }
        return declared.contains(true);
    }

    /// Throws if a table that nobody offers is denied, or may be on a worker that has not answered.
    public void explainAbsence(String table) {
        listings.values().stream()
                .flatMap(each -> Stream.ofNullable(each.denied().get(table)))
                .findFirst()
                .ifPresent(why -> {
                    throw QueryCalls.denied(table, why);
                });
        listings.forEach((node, listing) -> Stream.ofNullable(listing.absent().get(table))
                .forEach(path -> {
                    throw SqlException.Kind.FILE.because("the table " + table + " has no files" + silence()
                            + ": on node " + node + ", " + path + " does not exist");
                }));
        if (listings.isEmpty()) {
            QueryCalls.requireSome(table, new Answers<>(Map.of(), unanswered));
        }
    }

    /// Continues a sentence about a table that no worker has; empty if all have answered.
    public String silence() {
        return unanswered.isEmpty() ? "" : " on the nodes that have answered, but " + unanswered.keySet() + " have not";
    }

    /// Reports the workers that may have rows of a table, and do not give them.
    public void reportOthers(String table) {
        listings.values().stream()
                .flatMap(each -> each.holders().getOrDefault(table, List.of()).stream())
                .filter(node -> !listings.containsKey(node) && !unanswered.containsKey(node))
                .forEach(node -> report.missing(
                        table,
                        node,
                        "it has left with its files; if it will not return, run 'hypha node gone " + node + "'"));
        unanswered.forEach((node, failure) -> {
            if (QueryCalls.isUnknown(failure)) {
                report.note("node " + node
                        + " has no tables of files: its release is older, or it lacks dev.hypha:sql-duckdb");
            } else {
                report.missing(table, node, failure.message());
            }
        });
        listings.forEach((node, listing) ->
                Stream.ofNullable(listing.denied().get(table)).forEach(why -> report.missing(table, node, why)));
        listings.forEach((node, listing) -> Stream.ofNullable(listing.absent().get(table))
                .forEach(path -> report.note(
                        "node " + node + " has no rows of " + table + ": " + path + " does not exist there")));
    }

    /// Asks the holders of a table for its columns. They read text files that are new to them.
    ///
    /// @param isOrdered see [TableTypes#decide]
    public Spread describe(Session session, String table, Demand demand, Predicate<String> isOrdered, DateColumns dates)
            throws InterruptedException {
        List<NodeId> spares = new ArrayList<>(holders(table));
        boolean isSame = isSameOnAll(table);
        Answers<FileFunctions.Description> answers;
        do {
            List<NodeId> asked = List.copyOf(isSame ? spares.subList(0, 1) : spares);
            spares.removeAll(asked);
            answers = calls.ask(asked, node -> question(listingOf(node), table, demand), timeForWork(calls.deadline()));
        } while (answers.answered().isEmpty() && !spares.isEmpty());
        answers.unanswered().forEach((node, failure) -> report.missing(table, node, failure.message()));
        report.requireSome(table, !answers.answered().isEmpty());
        List<TableFacts> facts = new ArrayList<>();
        List<TableFacts> onlyDeclared = new ArrayList<>();
        answers.answered().forEach((node, description) -> {
            FileFunctions.Listing worker = listingOf(node);
            boolean isOlder = worker.prunes() && !worker.prunesExactly();
            mayGuess |= isOlder || description.mayGuess();
            if (description.refusal().isPresent()) {
                SqlException refusal = description.refusal().get().from(node);
                mayGuess |= refusal.kind() == SqlException.Kind.TOO_LARGE;
                throw refusal;
            } else if (isOlder && description.isTentative()) {
                report.note("node " + node + " has guessed the columns of " + table
                        + ", their types and decimal signs from the partitions that the query needs, because the query fails with all of them ("
                        + demand.failure().orElse("") + "); declare them with sql.columns and the option 'decimal'");
            }
            TableFacts known = description.known().on(node);
            if (description.isTentative()) {
                known.notes().stream().filter(Pruning::isNoteOnGuess).forEach(report::explainErrors);
            }
            (description.lacksFiles() ? onlyDeclared : facts).add(known);
        });
        facts.addAll(onlyDeclared); // the files decide on the order of columns
        List<TableColumn> columns = TableTypes.decide(session, facts, isOrdered, dates, report);
        noteSharedFiles(table, answers.answered());
        if (columns.stream().anyMatch(each -> each.type().contains(";"))) {
            throw SqlException.Kind.FILE.because(
                    "a type of " + table + " has a semicolon, which could end a statement; rename that field");
        }
        answers.answered().forEach((node, description) -> {
            Set<String> own =
                    description.columns().stream().map(TableColumn::key).collect(Collectors.toSet());
            List<String> lacking = columns.stream()
                    .filter(each -> !own.contains(each.key()))
                    .map(TableColumn::name)
                    .toList();
            if (!own.isEmpty() && !description.lacksFiles() && !lacking.isEmpty()) {
                report.note("the files of " + table + " on node " + node + " lack the columns " + lacking
                        + ", which are NULL in their rows");
            }
        });
        return new Spread(table, columns, List.copyOf(answers.answered().keySet()), spares);
    }

    private FileFunctions.Listing listingOf(NodeId node) {
        return Objects.requireNonNull(listings.get(node));
    }

    /// A worker of the fifth release guesses as soon as it knows the query, so it learns that only in a second attempt.
    private static Call<FileFunctions.Description> question(FileFunctions.Listing worker, String table, Demand demand) {
        Optional<Set<String>> used = demand.use().names();
        if (demand.query().isPresent()) {
            Session.Statement query = demand.query().get();
            byte[] parameters = Values.bytesOf(query.parameters());
            if (worker.prunesExactly()) {
                return FileFunctionsCalls.preparePartitions(
                        table, used, query.sql(), parameters, demand.failure(), demand.isAlone());
            } else if (worker.prunes() && demand.failure().isPresent()) {
                return FileFunctionsCalls.prepareQuery(table, used, query.sql(), parameters);
            }
        }
        return worker.prepares() ? FileFunctionsCalls.prepare(table, used) : FileFunctionsCalls.columns(table);
    }

    private void noteSharedFiles(String table, Map<NodeId, FileFunctions.Description> all) {
        Map<Long, NodeId> owners = new HashMap<>();
        all.forEach((node, description) -> description.fingerprints().forEach(file -> {
            NodeId first = owners.computeIfAbsent(file, _ -> node);
            if (!first.equals(node)) {
                report.note("the nodes " + first + " and " + node + " have the same files of " + table
                        + ", whose rows count once for each; move the table to sql.same-on-all");
            }
        }));
    }

    /// Leaves time to answer with the rows of the others, if a worker is too slow.
    static Duration timeForWork(Deadline deadline) {
        return deadline.remaining().multipliedBy(4).dividedBy(5).plusMillis(1);
    }
}
