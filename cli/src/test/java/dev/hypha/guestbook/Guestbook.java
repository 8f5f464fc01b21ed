package dev.hypha.guestbook;

import dev.hypha.TaskContext;
import dev.hypha.annotations.DistributedFunction;
import java.util.List;

/// The functions of the guestbook. Each returns the book of its node.
public final class Guestbook {
    static final String SIGN = "dev.hypha.guestbook.sign";
    static final String READ = "dev.hypha.guestbook.read";
    static final String CLEAR = "dev.hypha.guestbook.clear";

    /// The content of a book.
    public record Book(String title, List<String> names) {}

    private Guestbook() {}

    @DistributedFunction(name = SIGN)
    static Book sign(String name) {
        return here().sign(name);
    }

    @DistributedFunction(name = READ, idempotent = true)
    static Book read() {
        return here().read();
    }

    @DistributedFunction(name = CLEAR, idempotent = true)
    static Book clear() {
        return here().clear();
    }

    private static GuestbookService here() {
        return GuestbookService.of(TaskContext.current().runtime());
    }
}
