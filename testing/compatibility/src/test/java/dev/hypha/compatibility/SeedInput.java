package dev.hypha.compatibility;

import java.io.IOException;
import java.util.Map;
import java.util.Set;

/// What a seed has drawn for [ReleasedSeedsTest]. Each JVM draws it again, and only the test writes its files.
///
/// Its result must not depend on timing. `toString` describes it for a failure.
public sealed interface SeedInput permits TableInput, StreamInput, WorkflowInput {
    /// A property of an input, by which an [AcceptedDifference] names the inputs that it covers.
    enum Trait {
        /// A cell of CSV has a sign that separates the cells of other files.
        OTHER_SEPARATOR_IN_CELL,
        /// A row has two tabs with nothing between them.
        EMPTY_CELL_BETWEEN_TABS,
        /// The type of a column is declared.
        DECLARED_TYPE,
        /// The table has more than one file of CSV or JSON.
        SEVERAL_TEXT_FILES,
        /// The table lies in a bucket, and the query has a condition on its partitions.
        CHOSEN_PARTITIONS,
        /// A worker has over 100,000 events in objects that are not sorted by time.
        LARGE_UNSORTED_BACKLOG,
        /// The workflow is cancelled, and one below it may refuse that.
        CANCEL_ABOVE_REFUSAL,
        /// The workflow is cancelled after it, or one below it, has refused that and continued as new.
        CANCEL_AFTER_CONTINUED_REFUSAL
    }

    Set<Trait> traits();

    /// The number of the first release that has all features which it uses.
    default int firstRelease() {
        return 1;
    }

    default boolean isInBucket() {
        return false;
    }

    /// The contents of its files, by their relative paths.
    default Map<String, byte[]> files() throws IOException {
        return Map.of();
    }
}
