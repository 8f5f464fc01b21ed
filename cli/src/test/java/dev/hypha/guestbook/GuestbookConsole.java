package dev.hypha.guestbook;

import dev.hypha.Call;
import dev.hypha.CallFailedException;
import dev.hypha.Failure;
import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.Page;
import dev.hypha.console.spi.Route;
import dev.hypha.guestbook.Guestbook.Book;
import dev.hypha.security.Permission;
import java.util.List;
import java.util.Optional;

/// The routes and the screen of the guestbook.
public final class GuestbookConsole implements ConsolePart.Provider {
    /// The body of a request to sign.
    public record Signature(String name) {}

    @Override
    public ConsolePart open(ClusterRuntime runtime, ConsolePart.Events events) {
        return new Part(runtime);
    }

    private record Part(ClusterRuntime runtime) implements ConsolePart {
        @Override
        public List<Route> routes() {
            return List.of(
                    Route.get("/guestbook", "Returns the book of a node.")
                            .answers(Book.class, _ -> call(GuestbookCalls.read())),
                    Route.post("/guestbook", "Writes a name into the book of a node.")
                            .needs(Permission.CALL, Guestbook.SIGN)
                            .body(Signature.class)
                            .answers(
                                    Book.class,
                                    request -> call(GuestbookCalls.sign(
                                            request.body(Signature.class).name()))),
                    Route.post("/guestbook/clear", "Empties the book of a node.")
                            .answers(Book.class, _ -> call(GuestbookCalls.clear())));
        }

        private Book call(Call<Book> call) throws InterruptedException {
            try {
                return runtime.spawn(call).join();
            } catch (CallFailedException e) {
                ApiException.Kind kind = e.failure() instanceof Failure.Denied
                        ? ApiException.Kind.DENIED
                        : ApiException.Kind.UNAVAILABLE;
                throw kind.because(e.failure().message());
            }
        }

        @Override
        public Optional<Page> page() {
            return Optional.of(Page.of("guestbook", "Guestbook", GuestbookConsole.class));
        }
    }
}
