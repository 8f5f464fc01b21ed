package dev.hypha.console.internal.cluster;

import dev.hypha.cluster.ClusterRuntime;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.KeyedFinding;
import dev.hypha.console.spi.Page;
import dev.hypha.console.spi.Route;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The console's own routes, together with the parts of libraries.
public final class AllParts implements ConsolePart {
    private final ClusterRuntime runtime;
    private final EventLog events = new EventLog();
    private final FailureCopies failures = new FailureCopies();
    private final Submissions submissions;
    private final ClusterWatch watch;
    private final List<ConsolePart> libraries = new ArrayList<>();
    private final List<Page> pages = new ArrayList<>();
    private final List<PageLink> pageLinks = new ArrayList<>();
    private final List<Page> jobKinds = new ArrayList<>();

    record Session(String cluster, String user, List<PageLink> pages, List<PageLink> jobKinds) {}

    record PageLink(String name, String title, Page.Group group) {
        PageLink(Page page, Page.Group group) {
            this(page.name(), page.title(), group);
        }
    }

    private AllParts(ClusterRuntime runtime, Supplier<List<ClusterRuntime>> callers) {
        this.runtime = runtime;
        this.submissions = new Submissions(runtime, events);
        this.watch = new ClusterWatch(runtime, callers, events, failures);
    }

    /// Begins to watch the cluster, and opens the parts of libraries.
    ///
    /// @param callers further runtimes in this JVM, whose failed calls the console lists
    public static AllParts open(
            ClusterRuntime runtime, Supplier<List<ClusterRuntime>> callers, List<Provider> providers) {
        AllParts all = new AllParts(runtime, callers);
        try {
            providers.forEach(provider -> all.libraries.add(provider.open(runtime, all.events)));
            all.libraries.add(new CoordinationPart(runtime));
            all.libraries.forEach(part -> part.jobKind().ifPresent(all.jobKinds::add));
            all.jobKinds.sort(Comparator.comparing(Page::name));
            if (!all.jobKinds.isEmpty()) {
                all.add(Page.of("jobs", "Jobs", AllParts.class), Page.Group.WORK);
            }
            all.libraries.forEach(part -> part.page().ifPresent(page -> all.add(page, part.pageGroup())));
            all.libraries.forEach(part -> part.observe(all::keyedFindings));
            return all;
        } catch (RuntimeException e) {
            all.close();
            throw e;
        }
    }

    private void add(Page page, Page.Group group) {
        pages.add(page);
        pageLinks.add(new PageLink(page, group));
    }

    /// The screens of libraries, and their kinds of job.
    public List<Page> pages() {
        return Stream.concat(pages.stream(), jobKinds.stream()).toList();
    }

    @Override
    public List<Route> routes() {
        List<Route> routes = new ArrayList<>();
        routes.add(Route.get("/session", "Returns the cluster's name, the user, and the screens of libraries.")
                .forAnyUser()
                .answers(Session.class, this::session));
        routes.addAll(new OverviewRoutes(watch, this::findings).routes());
        routes.add(events.route());
        routes.add(new FunctionRoute(runtime, watch).route());
        routes.addAll(new TaskListRoutes(watch, failures).routes());
        routes.addAll(new TaskRoutes(watch, submissions, failures, events).routes());
        routes.add(new FailedCallRoute(watch, failures).route());
        routes.add(new TimelineRoute(watch).route());
        routes.addAll(new NodeRoutes(runtime, watch, events).routes());
        routes.add(new ConnectionRoute(watch).route());
        libraries.forEach(part -> routes.addAll(part.routes()));
        return routes;
    }

    private Session session(ApiRequest request) {
        List<PageLink> kinds = jobKinds.stream()
                .map(kind -> new PageLink(kind, Page.Group.WORK))
                .toList();
        return new Session(runtime.cluster(), request.user().identity().uri(), pageLinks, kinds);
    }

    @Override
    public List<Finding> findings() {
        return libraries.stream().flatMap(part -> part.findings().stream()).toList();
    }

    @Override
    public List<KeyedFinding> keyedFindings() {
        return Stream.concat(
                        watch.findings(_ -> true).stream(),
                        libraries.stream().flatMap(part -> part.keyedFindings().stream()))
                .toList();
    }

    @Override
    public void close() {
        libraries.forEach(ConsolePart::close);
        watch.close();
        submissions.cancelAll();
    }
}
