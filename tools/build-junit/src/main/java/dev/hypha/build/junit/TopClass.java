package dev.hypha.build.junit;

import java.util.Optional;
import org.junit.platform.engine.UniqueId;

/// Finds the class that Surefire runs for a test. It differs from the one that declares the test if that is nested or
/// inherited.
final class TopClass {
    private TopClass() {}

    /// Its name, unless the id is that of an engine.
    static Optional<String> of(UniqueId id) {
        return id.getSegments().stream().skip(1).findFirst().map(UniqueId.Segment::getValue);
    }

    /// Whether the id is that of such a class itself.
    static boolean is(UniqueId id) {
        return id.getSegments().size() == 2;
    }
}
