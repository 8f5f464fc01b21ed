package dev.hypha.graph.internal.shards;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Messages to single vertices, in the order in which they were written.
final class AddressedMessages<M> {
    private long[] ids = new long[16];
    private final List<M> messages = new ArrayList<>();

    @SuppressWarnings({"unchecked", "rawtypes"}) // an array of a generic class
    static <M> AddressedMessages<M>[] array(int count) {
        AddressedMessages<M>[] array = new AddressedMessages[count];
        Arrays.setAll(array, i -> new AddressedMessages<>());
        return array;
    }

    void add(long id, M message) {
        if (messages.size() == ids.length) {
            ids = Arrays.copyOf(ids, 2 * ids.length);
        }
        ids[messages.size()] = id;
        messages.add(message);
    }

    void replace(int i, M message) {
        messages.set(i, message);
    }

    int size() {
        return messages.size();
    }

    long id(int i) {
        return ids[i];
    }

    M message(int i) {
        return messages.get(i);
    }

    void clear() {
        messages.clear();
    }
}
