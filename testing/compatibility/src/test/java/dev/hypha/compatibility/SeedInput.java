package dev.hypha.compatibility;

import java.io.IOException;
import java.util.Map;
import java.util.Set;

/// What a seed has drawn for a [SeedSeries]. Each JVM draws it again, and only the test writes its files.
///
/// Its result must not depend on timing. `toString` describes it for a failure.
public sealed interface SeedInput
        permits TableInput,
                StreamInput,
                WorkflowInput,
                ContinuationInput,
                BatchInput,
                RunInput,
                QueueInput,
                PolicyInput,
                StoreInput {
    String BEGIN = "begin";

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
        CANCEL_AFTER_CONTINUED_REFUSAL,
        /// The next call of a workflow leaves an option unset that the workflow has.
        UNSET_OPTION,
        /// It replaces a placement by `Placement.ANY`.
        NEUTRAL_PLACEMENT,
        /// A workflow is cancelled before its next run has stored its compensation again.
        CANCEL_BEFORE_SAME_COMPENSATION,
        /// The same, but that run stores none.
        CANCEL_AFTER_LAST_COMPENSATION,
        /// A workflow decides by a clock outside a step, and is replayed when that has moved.
        CLOCK_IN_WORKFLOW,
        /// A later scope has equal calls of a function that reads the clock, and is a retry.
        RETRY_OF_TIMED_CALLS,
        /// A later scope has equal calls of a function that draws random numbers, or reads the clock and is no retry.
        NEW_ROUND,
        /// The older release has stored results, and a static field or the form of an argument differs for them.
        OLD_RESULTS_WITH_OTHER_CONDITIONS,
        /// A class outside the main class's package asks for the place of its jar.
        HELPER_ASKS_FOR_PLACE,
        /// A folder of sources has a file whose name the locale cannot spell.
        UNSPELLABLE_FILE_NAME,
        /// A policy without a version denies something else than `call`.
        DENIED_READING,
        /// Hypha creates the first content of a store.
        NEW_STORE,
        /// The older release has made the store.
        OPEN_STORE
    }

    Set<Trait> traits();

    /// The number of the first release that has all features which it uses.
    default int firstRelease() {
        return 1;
    }

    /// The number of the last release on which its result does not depend on timing.
    default int lastRelease() {
        return Integer.MAX_VALUE;
    }

    /// Whether the older of the compared releases first runs it with the option [#BEGIN], in the folder of its files.
    /// Each version then continues a copy of that folder.
    default boolean isBegunByOlderRelease() {
        return false;
    }

    default boolean isInBucket() {
        return false;
    }

    /// The contents of its files, by their relative paths.
    default Map<String, byte[]> files() throws IOException {
        return Map.of();
    }
}
