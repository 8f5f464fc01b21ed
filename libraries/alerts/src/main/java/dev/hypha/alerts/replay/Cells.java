package dev.hypha.alerts.replay;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.IntFunction;

/// The cells of a column, joined in blocks: a string for each would take ten times the size of the file. Not thread
/// safe.
final class Cells extends AbstractList<String> implements RandomAccess {
    private static final int BLOCK = 256;

    private final List<StringBuilder> blocks = new ArrayList<>();
    private final List<int[]> ends = new ArrayList<>();
    private int size;

    /// A list that computes an element each time that it is asked for.
    static <T> List<T> computed(int size, IntFunction<T> element) {
        return new AbstractList<>() {
            @Override
            public T get(int row) {
                return element.apply(row);
            }

            @Override
            public int size() {
                return size;
            }
        };
    }

    @Override
    public boolean add(String cell) {
        if (size % BLOCK == 0) {
            blocks.add(new StringBuilder());
            ends.add(new int[BLOCK]);
        }
        ends.getLast()[size++ % BLOCK] = blocks.getLast().append(cell).length();
        if (size % BLOCK == 0) {
            blocks.getLast().trimToSize();
        }
        return true;
    }

    /// Adds empty cells until it has a number of rows.
    Cells filledTo(int rows) {
        while (size < rows) {
            add("");
        }
        return this;
    }

    @Override
    public String get(int row) {
        int[] own = ends.get(Objects.checkIndex(row, size) / BLOCK);
        int place = row % BLOCK;
        return blocks.get(row / BLOCK).substring(place == 0 ? 0 : own[place - 1], own[place]);
    }

    @Override
    public int size() {
        return size;
    }
}
