package dev.hypha.guestbook;

import dev.hypha.DistributedRuntime;
import dev.hypha.core.NodeService;
import dev.hypha.core.NodeServices;
import dev.hypha.core.internal.bridge.NodeBridge;
import dev.hypha.guestbook.Guestbook.Book;
import dev.hypha.spi.internal.DeclaredKey;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/// The book of one node, in its memory. Thread safe.
public final class GuestbookService implements NodeService {
    private final String title;
    private final long capacity;
    private final Deque<String> names = new ArrayDeque<>();
    private final LongAdder signatures = new LongAdder();

    /// Starts the service of each node.
    public static final class Provider implements NodeService.Provider {
        @Override
        public String name() {
            return GuestbookLibrary.NAME;
        }

        @Override
        public NodeService start(NodeServices node) {
            return new GuestbookService(NodeBridge.of(node.runtime()));
        }
    }

    private GuestbookService(NodeBridge node) {
        title = setting(node, GuestbookLibrary.TITLE);
        capacity = Long.parseLong(setting(node, GuestbookLibrary.CAPACITY));
        node.metrics().provide(GuestbookLibrary.SIGNATURES.name(), signatures::sum);
    }

    /// A node without the section has no values, and starts the service on first use.
    private static String setting(NodeBridge node, DeclaredKey key) {
        return node.settings().getOrDefault(key.text(), key.defaultText());
    }

    static GuestbookService of(DistributedRuntime runtime) {
        return NodeBridge.of(runtime).service(GuestbookLibrary.NAME, GuestbookService.class);
    }

    synchronized Book sign(String name) {
        signatures.increment();
        names.addLast(name);
        if (names.size() > capacity) {
            names.removeFirst();
        }
        return read();
    }

    synchronized Book read() {
        return new Book(title, List.copyOf(names));
    }

    synchronized Book clear() {
        names.clear();
        return read();
    }

    @Override
    public void leave() {}

    @Override
    public void stop() {}
}
