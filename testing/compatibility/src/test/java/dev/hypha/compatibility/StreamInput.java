package dev.hypha.compatibility;

import dev.hypha.testkit.internal.generators.RandomViews;
import dev.hypha.testkit.internal.generators.RandomViews.Format;
import dev.hypha.testkit.internal.generators.RandomViews.View;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// A job that reads files of [RandomViews] once, and folds them in windows.
///
/// Whether an event beyond the allowed disorder is late depends on when it is read. It is never late if windows wait
/// for all unread objects, and its own object is read in one piece, as one of less than 64 KiB and 2,048 rows is. So
/// only such objects are unsorted here, and no files of a folder.
///
/// @param rows those of each file
public record StreamInput(long seed, Order order, int fileCount, int rows, Format format, boolean isInBucket, Job job)
        implements SeedInput {
    /// With at most 80 bytes in a row.
    private static final int PIECE_ROWS = 800;

    /// Shortcuts for backlogs begin at sizes that would be too slow for each seed.
    private static final int LARGE_EVERY = 8;

    /// How events are spread over the files, and within them.
    public enum Order {
        /// Each file has one hour.
        SORTED,
        /// Each file is sorted, and has a part of the events of many hours.
        OVERLAPPING,
        /// Each file has one hour, with its newest row first.
        NEWEST_FIRST,
        /// Each file has events of any times.
        UNSORTED
    }

    public enum Shape {
        TUMBLING,
        SLIDING,
        SESSIONS
    }

    public enum Fold {
        COUNT,
        SUM,
        MAX,
        DISTINCT
    }

    public record Job(Shape windows, Fold fold, int workers, boolean isExactlyOnce) {}

    static StreamInput draw(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        boolean isLarge = seed % LARGE_EVERY == 1;
        Order order = isLarge && seed / LARGE_EVERY % 2 == 0 ? Order.UNSORTED : pick(random, Order.values());
        int workers = isLarge ? 1 : random.nextInt(1, 4);
        int files = isLarge
                ? random.nextInt(200, 240)
                : random.nextInt(3) == 0 ? random.nextInt(1, 17) : workers * random.nextInt(17, 30);
        int rows = isLarge ? PIECE_ROWS : random.nextInt(1, 80);
        boolean isSorted = order == Order.SORTED || order == Order.OVERLAPPING;
        return new StreamInput(
                seed,
                order,
                files,
                isSorted && !isLarge && random.nextInt(6) == 0 ? 2100 : rows,
                isLarge || random.nextInt(8) > 0
                        ? (random.nextInt(3) == 0 ? Format.CSV : Format.JSON_LINES)
                        : Format.JSON,
                !isSorted || random.nextInt(3) > 0,
                new Job(pick(random, Shape.values()), pick(random, Fold.values()), workers, random.nextInt(4) == 0));
    }

    private static <T> T pick(SplittableRandom random, T[] choices) {
        return choices[random.nextInt(choices.length)];
    }

    @Override
    public int firstRelease() {
        return format == Format.JSON ? 5 : 1;
    }

    @Override
    public Set<Trait> traits() {
        return order == Order.UNSORTED && fileCount * rows > 100_000 * job.workers
                ? Set.of(Trait.LARGE_UNSORTED_BACKLOG)
                : Set.of();
    }

    @Override
    public Map<String, byte[]> files() throws IOException {
        SplittableRandom random = new SplittableRandom(-seed);
        List<View> all = new ArrayList<>();
        for (int hour = 0; hour < fileCount; hour++) {
            all.addAll(RandomViews.hour(random, hour, all.size(), rows));
        }
        if (order == Order.UNSORTED) {
            Collections.shuffle(all, random);
        }
        List<List<View>> parts = new ArrayList<>();
        int producers = order == Order.OVERLAPPING ? random.nextInt(2, 30) : 1;
        for (int first = 0; first < fileCount; first += producers) {
            int sharing = Math.min(producers, fileCount - first);
            for (int each = 0; each < sharing; each++) {
                List<View> part = new ArrayList<>();
                for (int row = 0; row < rows; row++) {
                    part.add(all.get(first * rows + row * sharing + each));
                }
                parts.add(order == Order.NEWEST_FIRST ? part.reversed() : part);
            }
        }
        if (random.nextBoolean()) { // the names then say nothing about the times
            Collections.shuffle(parts, random);
        }
        Map<String, byte[]> files = new TreeMap<>();
        for (List<View> part : parts) {
            files.put(
                    "part-%03d.log".formatted(files.size()),
                    RandomViews.file(random, part, format, random.nextInt(6) == 0));
        }
        return files;
    }
}
