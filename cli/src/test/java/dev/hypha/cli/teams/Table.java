package dev.hypha.cli.teams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Rows of rights. Each line names a request, and ends with one cell for each of [TeamCluster#CALLERS].
final class Table {
    private final Map<String, List<String>> rows = new LinkedHashMap<>();

    /// Makes the request of a row, and returns its cell.
    interface Attempt {
        String cell(String row, String caller) throws Exception;
    }

    Table(String lines) {
        for (String line : lines.lines().toList()) {
            List<String> words = List.of(line.split(" +", -1));
            int cells = words.size() - TeamCluster.CALLERS.size();
            rows.put(String.join(" ", words.subList(0, cells)), words.subList(cells, words.size()));
        }
    }

    static String cell(boolean isAllowed) {
        return isAllowed ? "yes" : "no";
    }

    Set<String> names() {
        return rows.keySet();
    }

    Set<String> firstWords() {
        return names().stream().map(name -> name.split(" ", 2)[0]).collect(Collectors.toSet());
    }

    String expected(String row, String caller) {
        return rows.get(row).get(TeamCluster.CALLERS.indexOf(caller));
    }

    /// Tries all cells in their order, and fails with the rows that differ.
    void check(Attempt attempt) throws Exception {
        List<String> wrong = new ArrayList<>();
        for (Map.Entry<String, List<String>> row : rows.entrySet()) {
            List<String> cells = new ArrayList<>();
            for (String caller : TeamCluster.CALLERS) {
                cells.add(attempt.cell(row.getKey(), caller));
            }
            if (!cells.equals(row.getValue())) {
                wrong.add(row.getKey() + " " + cells);
            }
        }
        assertEquals(List.of(), wrong);
    }
}
