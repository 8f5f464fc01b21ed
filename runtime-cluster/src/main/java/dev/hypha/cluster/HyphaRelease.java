package dev.hypha.cluster;

import dev.hypha.transport.Features;
import java.util.Optional;

/// A release of Hypha. Releases may share a Maven version, so only their numbers tell them apart.
///
/// @param number its place among the releases, from 1
/// @param commit the abbreviated commit from which it was built; empty after a build without git, and in a jar that
///     merges Hypha's jars with others
public record HyphaRelease(int number, Optional<String> commit) {
    /// Checks the number.
    public HyphaRelease {
        if (number < 1) {
            throw new IllegalArgumentException("the number of a release is at least 1, was " + number);
        }
    }

    /// Returns the release that this process runs.
    ///
    /// @return the same on each call
    public static HyphaRelease current() {
        return Version.RELEASE;
    }

    /// Tells the first four releases, which cannot be asked, by the last feature that each has added to the handshake.
    static HyphaRelease offering(long features) {
        if ((features & Features.EDGE_EXCHANGE) != 0) {
            return new HyphaRelease(4, Optional.of("c18b575"));
        } else if ((features & Features.UNITS) != 0) {
            return new HyphaRelease(3, Optional.of("bdb0278"));
        } else if ((features & Features.MESSAGES) != 0) {
            return new HyphaRelease(2, Optional.of("cf31f80"));
        }
        return new HyphaRelease(1, Optional.of("02c6289"));
    }

    /// Returns the text for people.
    ///
    /// @return such as `4 (c18b575)`, or only the number
    public String text() {
        return number + commit.map(it -> " (" + it + ")").orElse("");
    }
}
