package dev.hypha.core;

import dev.hypha.spi.internal.JacksonVersion;
import dev.hypha.spi.internal.Libraries;
import dev.hypha.spi.internal.Library;
import dev.hypha.spi.internal.NodeLog;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/// Reports a Jackson that is too old. A node still starts, because its program may use only what that version has.
final class OldJackson {
    private static final AtomicBoolean CHECKED = new AtomicBoolean();

    private OldJackson() {}

    static void warnOnce() {
        if (!CHECKED.getAndSet(true) && Libraries.find().all().stream().anyMatch(Library::usesJackson)) {
            problem().ifPresent(NodeLog.of(OldJackson.class)::error);
        }
    }

    static LinkageError explain(LinkageError thrown) {
        return problem().map(problem -> new LinkageError(problem, thrown)).orElse(thrown);
    }

    private static Optional<String> problem() {
        return JacksonVersion.problem(OldJackson.class.getClassLoader());
    }
}
