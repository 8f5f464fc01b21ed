package dev.hypha.distribution;

import static dev.hypha.testkit.internal.TextAssertions.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hypha.checkpoint.CheckpointException;
import dev.hypha.checkpoint.rocksdb.RocksCheckpointStore;
import dev.hypha.ledger.host.MemberFolder;
import dev.hypha.testkit.internal.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Each folder that a user can name keeps the files of others. `LauncherTest` checks the cache.
@DisabledOnOs(OS.WINDOWS)
@Timeout(400)
@Tag("process")
@ExtendWith(CachedArchive.class)
class ForeignFilesTest {
    private static final List<String> FOLDERS = List.of(
            "units",
            "blobs",
            "checkpoints",
            "jobs",
            "raft",
            "sql",
            "alerts/hypha",
            "ledger",
            "graph-sink",
            "graph-state",
            "stream-sink",
            "rocksdb");

    /// Names like those that Hypha uses.
    private static final List<String> NAMES = List.of(
            "notes.txt",
            "work/draft1",
            "work/unit/a",
            "files/a.pdf",
            "files/" + "a".repeat(64),
            "states/texas.json",
            "~$plan.docx",
            "texts/~notes",
            "member.new",
            "a.tmp",
            ".staging/mine/a",
            "part-00007",
            "engine.old/a",
            "hypha-blobs-old/lock",
            "hypha-sql-old/lock",
            "2024.log");

    @TempDir
    private Path folder;

    @Test
    void noPartDeletesOrOverwritesWhatItHasNotMade() throws Exception {
        Set<String> planted = plant();
        writeJobs();
        Files.copy(
                Checkout.file("samples/src/main/resources/dev/hypha/samples/wasm/words-wat.wasm"),
                folder.resolve("notes.wasm"));
        try (UnitNode node = UnitNode.start(folder, """
    units.folder=units
    blobs.folder=blobs
    sql.folder=sql
    sql.tables=sales=sales.csv
    checkpoint.store=file
    checkpoint.path=checkpoints
    jobs.store=file
    jobs.path=jobs
    coordination.algorithm=raft
    coordination.folder=raft
    """)) {
            node.run("""
    XDG_STATE_HOME=$PWD/alerts hypha console --listen 127.0.0.1:0 >console.log 2>&1 &
    trap 'kill $!; wait' EXIT
    hypha value rm "$(hypha value put sales.csv)"
    hypha sql 'select count(*) from sales'
    deploy notes:1 notes.wasm
    hypha unit remove notes --deploy-key deploy.key
    hypha job submit graph.yaml
    hypha job submit stream.yaml
    until grep -q http console.log; do kill -0 $!; sleep 0.1; done
    """);
        }
        MemberFolder.create(folder.resolve("ledger"), "acme", "127.0.0.1:7200", 1);
        assertHas(
                assertThrows(CheckpointException.class, () -> RocksCheckpointStore.open(folder.resolve("rocksdb")))
                        .getMessage(),
                "2024.log");

        try (Stream<Path> all = Files.walk(folder)) {
            for (Path each : all.filter(Files::isRegularFile).toList()) {
                planted.remove(Files.readString(each, StandardCharsets.ISO_8859_1));
            }
        }
        assertEquals(Set.of(), planted);
    }

    /// Returns the contents of the files, which are their paths.
    private Set<String> plant() throws IOException {
        Set<String> planted = new TreeSet<>();
        for (String part : FOLDERS) {
            for (String name : NAMES) {
                Path file = folder.resolve(part).resolve(name);
                Files.createDirectories(file.getParent());
                Files.setLastModifiedTime(Files.writeString(file, part + "/" + name), FileTime.fromMillis(0));
                planted.add(part + "/" + name);
            }
        }
        return planted;
    }

    private void writeJobs() throws IOException {
        Files.writeString(folder.resolve("sales.csv"), "article,cents\ntea,5\n", StandardCharsets.UTF_16);
        Files.writeString(
                folder.resolve("views.jsonl"), "{\"page\": \"/\", \"user\": 1, \"at\": \"2026-01-01T00:00:00Z\"}\n");
        Files.writeString(folder.resolve("graph.yaml"), """
   name: work
   source: {type: rmat, scale: 4}
   algorithm: wcc
   sink: {type: files, path: graph-sink}
   execution: {workers: 1, partitions: 2}
   state: {type: rocksdb, path: graph-state}
   checkpoint: {every: 1, store: file, path: jobs}
   """);
        Files.writeString(folder.resolve("stream.yaml"), """
   name: files
   program: views-by-page
   delivery: exactly-once
   sources: {views: {type: json-lines, path: views.jsonl, follow: no}}
   sinks: {counts: {type: files, path: stream-sink}}
   checkpoint: {every: 1s, store: file, path: jobs}
   """);
    }
}
