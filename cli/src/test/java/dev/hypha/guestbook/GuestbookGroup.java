package dev.hypha.guestbook;

import dev.hypha.cli.internal.support.ClusterCommand;
import dev.hypha.cli.internal.support.CommandGroup;
import dev.hypha.cli.internal.support.CommandTree;
import dev.hypha.cli.internal.support.Surroundings;
import dev.hypha.cluster.ClientOptions;
import dev.hypha.cluster.ClusterRuntime;
import picocli.CommandLine.Command;

/// The commands of the guestbook. `new GuestbookGroup()` is the line that `Main` would list.
final class GuestbookGroup implements CommandGroup {
    @Override
    public void addTo(CommandTree commands, Surroundings surroundings) {
        commands.add("guestbook", _ -> new Read(surroundings));
    }

    @Command(name = "guestbook", description = "Prints the guestbook of a node.")
    private static final class Read extends ClusterCommand {
        Read(Surroundings surroundings) {
            super(surroundings);
        }

        @Override
        protected ClusterRuntime connect(ClientOptions options) {
            return options.connectBriefly(new GuestbookCatalogue());
        }

        @Override
        protected int run(ClusterRuntime runtime) throws InterruptedException {
            Guestbook.Book book = runtime.spawn(GuestbookCalls.read()).join();
            out().println(book.title() + ": " + String.join(", ", book.names()));
            return OK;
        }
    }
}
