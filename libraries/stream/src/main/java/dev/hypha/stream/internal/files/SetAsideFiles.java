package dev.hypha.stream.internal.files;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The gzip files that the second release has set aside as broken. They stay unread, because most are rotated logs
/// whose lines the job has had. That release marked each at its end, with its first four bytes as its head.
final class SetAsideFiles {
    private static final Set<Integer> GROUPS = IntStream.range(0, 32)
            .mapToObj(flags -> Mark.groupOf(Head.hashOf(new byte[] {0x1F, (byte) 0x8B, 8, (byte) flags}, 4)))
            .collect(Collectors.toSet());

    private final Map<Long, Mark> bySize = new HashMap<>();

    void note(Mark mark) {
        if (!mark.id().isKnown() && GROUPS.contains(mark.group())) {
            bySize.put(mark.offset(), mark.listed(false));
        }
    }

    boolean has(FileStat gzip) {
        return bySize.containsKey(gzip.size());
    }

    /// Forgets those that have been deleted.
    void retain(Listing listing) {
        if (!bySize.isEmpty() && !listing.files().isEmpty()) {
            bySize.keySet()
                    .retainAll(listing.files().values().stream()
                            .map(FileStat::size)
                            .collect(Collectors.toSet()));
        }
    }

    Stream<Mark> marks() {
        return bySize.values().stream();
    }
}
