package dev.hypha.core.internal.remember;

import dev.hypha.core.internal.bridge.CodeHashes;
import dev.hypha.core.internal.reach.Reach;
import dev.hypha.spi.FunctionDescriptor;
import dev.hypha.spi.internal.NodeLog;
import java.util.HashMap;
import org.slf4j.Logger;

/// Hashes the program's own code in one function, without the functions that it calls. Thread safe.
public final class CodeWatch {
    private static final Logger LOG = NodeLog.of(CodeWatch.class);

    private final FunctionDescriptor<?, ?> function;
    private final FunctionWatch watch;
    private long lastFingerprint;
    private CodeHashes last = CodeHashes.UNKNOWN;
    private boolean isUnexaminable;

    /// Reads nothing yet.
    public CodeWatch(FunctionDescriptor<?, ?> function, Surroundings surroundings) {
        this.function = function;
        var purpose = new FunctionWatch.Purpose(
                Reach.Extent.FUNCTION, name -> PartKind.of(name) != PartKind.ENVIRONMENT, this::giveUp);
        watch = new FunctionWatch(function, surroundings, purpose, new HashMap<>());
    }

    private synchronized void giveUp(Throwable cause) {
        isUnexaminable = true;
        LOG.warn(
                "HYP-CKPT-012 the code of {} or what it reads cannot be examined, so no change of it is noticed: {}",
                function.name(),
                cause.toString());
    }

    /// The first time, this reads the class files.
    public synchronized CodeHashes hashes() {
        if (!isUnexaminable) {
            Fingerprint now = watch.fingerprint();
            if (now.hash() != lastFingerprint) {
                long code = now.onlyCode().hash();
                last = watch.mayDiffer()
                        ? new CodeHashes(code, code)
                        : new CodeHashes(code, now.hash(), watch.readsStatics());
                lastFingerprint = now.hash();
            }
        }
        return isUnexaminable ? CodeHashes.UNKNOWN : last;
    }
}
