package dev.hypha.blobs.internal;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.ref.WeakReference;
import org.junit.jupiter.api.Test;

class ClosedFilesTest {
    private static WeakReference<MemorySegment.Scope> closedFile() {
        MemorySegment segment = Arena.ofAuto().allocate(100);
        ClosedFiles.add(segment);
        return new WeakReference<>(segment.scope());
    }

    @Test
    void aWriteThatNeedsTheRoomOfAClosedFileFreesItFirst() {
        WeakReference<MemorySegment.Scope> closed = closedFile();

        ClosedFiles.makeRoom(100, () -> closed.refersTo(null) ? 150 : 50);

        assertTrue(closed.refersTo(null));
    }
}
