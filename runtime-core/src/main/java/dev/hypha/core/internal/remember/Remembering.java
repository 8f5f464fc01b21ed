package dev.hypha.core.internal.remember;

import dev.hypha.Call;
import dev.hypha.core.internal.hosting.Propagators;
import dev.hypha.core.internal.reach.Reach;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.ValueCodec;
import dev.hypha.spi.internal.NodeLog;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;

/// What the scopes of one node share, so that each folder and the code of each function are read once. Thread safe.
public final class Remembering {
    private static final Logger LOG = NodeLog.of(Remembering.class);

    /// The store of each has buffers outside the heap.
    private static final int FOLDERS_IN_MEMORY = 8;

    private final SequencedSet<FolderUse> recent = new LinkedHashSet<>();
    private final Function<Call<?>, ValueCodec> codecs;
    private final Propagators propagators;
    private final Function<Path, Optional<Path>> commonNames;
    private final Function<FunctionDescriptor<?, ?>, Surroundings> surroundings;
    private final Map<ResultHome, FolderUse> folders = new ConcurrentHashMap<>();

    /// Weak, so that a unit can be unloaded.
    private final Map<FunctionDescriptor<?, ?>, Map<Set<String>, Reach>> reaches =
            Collections.synchronizedMap(new WeakHashMap<>());

    /// Reads nothing yet.
    ///
    /// @param codecs gives the codec that knows the types of a call
    /// @param commonNames gives the path of a file that lies in a common folder
    public Remembering(
            Function<Call<?>, ValueCodec> codecs,
            Propagators propagators,
            Function<Path, Optional<Path>> commonNames,
            Function<FunctionDescriptor<?, ?>, Surroundings> surroundings) {
        this.commonNames = commonNames;
        this.codecs = codecs;
        this.propagators = propagators;
        this.surroundings = surroundings;
    }

    /// Creates a folder for a scope, or reads what is new in it.
    public RememberedResults open(ResultHome folder) {
        RememberOptions options = RememberOptions.ofSystem();
        FolderUse use = folders.compute(
                folder.normalized(), (home, known) -> known != null && !home.isGone() ? known : new FolderUse(home));
        synchronized (recent) {
            recent.addLast(use);
            if (recent.size() > FOLDERS_IN_MEMORY) {
                recent.removeFirst().forgetResults();
            }
        }
        FileDigests digests = new FileDigests(options.readsCommonFiles() ? _ -> Optional.empty() : commonNames);
        return new RememberedResults(
                folder, use, options, digests, codecs, propagators, function -> watchForResults(function, options));
    }

    private FunctionWatch watchForResults(FunctionDescriptor<?, ?> function, RememberOptions options) {
        var purpose = new FunctionWatch.Purpose(
                Reach.Extent.ALL,
                options::counts,
                e -> LOG.warn(
                        "HYP-CKPT-012 the code of {} or what it reads cannot be examined, so its results are only used again with -D{}=true: {}",
                        function.name(),
                        RememberOptions.KEEP,
                        e.toString()));
        return new FunctionWatch(
                function,
                surroundings.apply(function),
                purpose,
                reaches.computeIfAbsent(function, _ -> new ConcurrentHashMap<>()));
    }
}
