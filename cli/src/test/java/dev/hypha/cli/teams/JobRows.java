package dev.hypha.cli.teams;

import java.util.List;
import java.util.stream.Stream;

/// The rows of graph jobs and streams. [JobRequests] makes their requests.
final class JobRows {
    /// Rows run in this order, for graph jobs and for streams. A list counts as allowed if it has the job.
    static final Table REQUESTS = new Table("""
            Who             no yes yes yes yes
            Workers         no yes yes yes yes
            Jobs            no no  yes yes yes
            Jobs one        no no  yes yes yes
            Logs            no no  yes yes yes
            Submit new      no yes yes no  yes
            Submit again    no no  yes no  yes
            Change RESUME   no no  yes no  yes
            Change PAUSE    no no  yes no  yes
            Change CANCEL   no no  yes no  yes
            TakeOver        no no  no  no  yes
            """);

    /// The other functions that clients call. `admit` only tells whether a request would be allowed.
    static final Table FUNCTIONS = new Table("""
            dev.hypha.graph.start-master       no yes yes no  yes
            dev.hypha.graph.check-buckets      no no  yes no  yes
            dev.hypha.graph.admit              no yes yes no  yes
            dev.hypha.stream.start-master      no yes yes no  yes
            dev.hypha.stream.check             no no  yes no  yes
            dev.hypha.stream.admit             no yes yes no  yes
            dev.hypha.stream.savepoint         no no  yes no  yes
            dev.hypha.stream.savepoints list   no no  yes yes yes
            dev.hypha.stream.savepoints delete no no  yes no  yes
            """);

    static final Table ROUTES = new Table("""
            GET /jobs                                   no  no  yes yes yes
            GET /jobs/{id}                              no  no  yes yes yes
            GET /jobs/{id}/explain                      no  no  yes yes yes
            GET /jobs/{id}/logs                         no  no  yes yes yes
            GET /jobs/{id}/events                       no  no  yes yes yes
            GET /jobs/{id}/metrics                      no  no  yes yes yes
            GET /job-workers                            no  yes yes yes yes
            POST /job-check                             no  yes yes no  yes
            POST /job-master                            no  yes yes no  yes
            POST /jobs                                  no  no  yes no  yes
            POST /jobs/{id}/resume                      no  no  yes no  yes
            POST /jobs/{id}/pause                       no  no  yes no  yes
            POST /jobs/{id}/cancel                      no  no  yes no  yes
            POST /jobs/{id}/take-over                   no  no  no  no  yes
            POST /job-kind                              yes yes yes yes yes
            GET /streams                                no  no  yes yes yes
            GET /streams/{id}                           no  no  yes yes yes
            GET /streams/{id}/logs                      no  no  yes yes yes
            GET /streams/{id}/savepoints                no  no  yes yes yes
            POST /stream-check                          no  no  yes no  yes
            POST /streams                               no  no  yes no  yes
            POST /streams/{id}/savepoints               no  no  yes no  yes
            POST /streams/{id}/savepoints/{name}/delete no  no  yes no  yes
            POST /streams/{id}/resume                   no  no  yes no  yes
            POST /streams/{id}/pause                    no  no  yes no  yes
            POST /streams/{id}/cancel                   no  no  yes no  yes
            POST /streams/{id}/take-over                no  no  no  no  yes
            """);

    /// The requests that nodes send with `coordinate`.
    static final List<String> BETWEEN_NODES = List.of("Register", "Leave", "Allocate", "Report", "Ended");

    /// The functions that nodes call. A client needs `administer` for them.
    static final List<String> FUNCTIONS_OF_NODES = Stream.of(
                    "attend", "coordinate", "drive", "invite", "lead", "order", "start-driver", "work")
            .flatMap(name -> Stream.of("dev.hypha.graph." + name, "dev.hypha.stream." + name))
            .toList();

    private JobRows() {}
}
