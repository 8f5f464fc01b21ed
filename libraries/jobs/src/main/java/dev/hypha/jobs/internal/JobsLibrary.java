package dev.hypha.jobs.internal;

import dev.hypha.spi.internal.DeclaredKey;
import dev.hypha.spi.internal.DeclaredKey.Kind;
import dev.hypha.spi.internal.Library;
import dev.hypha.spi.internal.Section;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The section `jobs` of the configuration, which names the store of the masters' records. Its keys are those of the
/// section `checkpoint`.
public final class JobsLibrary implements Library {
    static final String SECTION = "jobs";

    /// What to do about jobs that stand since all nodes were down.
    public static final String REMEDY = "to have jobs continue after all nodes were down, set jobs.store and jobs.path"
            + " (or jobs.url) in the nodes' configuration to the checkpoint store of the first job; to continue them"
            + " once, run 'hypha job master --store NAME --option path=FOLDER'";

    private static final DeclaredKey STORE = key(
            "store",
            Kind.TEXT,
            "The store for the records of graph jobs and streams, which then continue after all nodes were down: file,"
                    + " redis, jdbc or s3.");

    /// For [java.util.ServiceLoader].
    public JobsLibrary() {}

    private static DeclaredKey key(String name, Kind kind, String description) {
        return new DeclaredKey(SECTION + "." + name, kind, "", description);
    }

    @Override
    public String section() {
        return SECTION;
    }

    @Override
    public List<DeclaredKey> keys() {
        return List.of(
                STORE,
                key("path", Kind.PATH, "For file: a folder that all nodes share. For s3: s3://bucket/prefix."),
                key("url", Kind.TEXT, "For redis and jdbc; must not contain the user name or password."),
                key("username", Kind.TEXT, "For redis and jdbc."),
                key("password-file", Kind.PATH, "A file whose first line is the password."),
                key("password-variable", Kind.TEXT, "The variable that contains the password."),
                key("trust-file", Kind.PATH, "For rediss: the trusted root certificates."),
                // A text, so that the options are equal to those of a job that names the same store.
                key("timeout", Kind.TEXT, "For redis and jdbc: how long to wait for a connection and for a response."),
                key("namespace", Kind.TEXT, "For redis, the prefix of all keys; for jdbc, the name of the table."));
    }

    /// The store checks its options when a worker starts, because a client may lack its jar.
    @Override
    public Map<String, String> check(Section section) {
        Map<String, String> values = section.values();
        String store = values.getOrDefault(STORE.text(), "").toLowerCase(Locale.ROOT);
        if (store.isEmpty()) {
            section.refuse(STORE, "is needed for the other keys of jobs; set it to file, redis or jdbc");
        } else if (store.equals("memory") || store.equals("rocksdb")) {
            section.refuseValue(STORE, "a store that the nodes share, such as file, redis or jdbc");
        }
        values.put(STORE.text(), store);
        return values;
    }

    @Override
    public Optional<String> noteIfUnset() {
        return Optional.of("this node does not continue earlier graph jobs and streams by itself; " + REMEDY);
    }
}
