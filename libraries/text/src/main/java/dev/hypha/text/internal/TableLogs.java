package dev.hypha.text.internal;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the logs of Delta, Iceberg, Hudi and Spark around the files of one listing. Such a log says which files belong
/// to its table, and Hypha does not follow it. Not thread safe.
public final class TableLogs {
    private static final Pattern IN_LOG = Pattern.compile(
            "(?s)((?:[^._/][^/]*/)*?)(_delta_log|_spark_metadata|\\.hoodie|metadata(?=/[^/]*\\.metadata\\.json))/.*");

    private final String top;

    /// The whole paths of the folders that may be logs.
    private final Set<String> candidates = new TreeSet<>();

    /// @param top the whole path of the folder or prefix that is listed
    public TableLogs(String top) {
        this.top = top.replace(File.separatorChar, '/');
    }

    public void noticeFolder(String below) {
        if (TableFormat.withLog(FileChoice.nameOf(below)).isPresent()) {
            candidates.add(top + "/" + below);
        }
    }

    void noticeFile(String below) {
        if (below.contains("_delta_log/")
                || below.contains("_spark_metadata/")
                || below.contains(".hoodie/")
                || below.contains(".metadata.json")) {
            Matcher log = IN_LOG.matcher(below);
            if (log.matches()) {
                noticeFolder(log.group(1) + log.group(2));
            }
        }
    }

    /// Adds the places that the listing has not shown: a path may name a partition or the folder `data` of a table.
    void lookAround(boolean hasSeenTop, List<TableFormat> formats) {
        String root = top;
        while (FileChoice.nameOf(root).matches("(?s).+=.*|data")
                && !FileChoice.folderOf(root).endsWith("/")) {
            root = FileChoice.folderOf(root);
            addRoot(root, formats);
        }
        if (!hasSeenTop) {
            addRoot(top, formats);
        }
    }

    private void addRoot(String root, List<TableFormat> formats) {
        formats.forEach(each -> candidates.add(root + "/" + each.folder));
    }

    /// Lists the folders that may be logs, and returns those that are.
    public List<TableLog> find() throws IOException {
        List<TableLog> logs = new ArrayList<>();
        for (String each : candidates) {
            TableLog.at(each).ifPresent(logs::add);
        }
        return logs;
    }

    /// The whole path of a file of the listing.
    String resolve(String below) {
        return top + "/" + below;
    }
}
