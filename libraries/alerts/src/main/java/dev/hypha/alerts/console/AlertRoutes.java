package dev.hypha.alerts.console;

import dev.hypha.NodeId;
import dev.hypha.alerts.Alert;
import dev.hypha.alerts.AlertList;
import dev.hypha.alerts.Silence;
import dev.hypha.alerts.internal.watch.AlertPoint;
import dev.hypha.alerts.internal.watch.Incident;
import dev.hypha.alerts.internal.watch.Watch;
import dev.hypha.console.spi.ApiException;
import dev.hypha.console.spi.ApiRequest;
import dev.hypha.console.spi.ConsolePart;
import dev.hypha.console.spi.Finding;
import dev.hypha.console.spi.QueryParameter;
import dev.hypha.console.spi.Route;
import dev.hypha.console.spi.User;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/// The routes of alerts and silences.
final class AlertRoutes {
    private static final QueryParameter<List<Alert.State>> STATE =
            QueryParameter.choices("state", "Only open or ended ones.", Alert.State.class);
    private static final QueryParameter<String> NODE = QueryParameter.text("node", "A part of a node's name.");
    private static final QueryParameter<String> FUNCTION =
            QueryParameter.text("function", "A part of a function's name.");
    private static final int SILENCES_MAX = 500;
    private static final int TEXT_MAX = 500;

    private final AlertService service;
    private final ConsolePart.Events events;

    /// @param points the series of the main symptom; empty for a plain finding
    record AlertDetails(Alert alert, List<AlertSymptom> symptoms, List<AlertPoint> points) {}

    record AlertSymptom(String rule, Finding finding, Instant since, boolean lasts) {}

    record SilenceList(List<Silence> silences) {}

    record NewSilence(
            long forSeconds,
            Optional<String> comment,
            Optional<String> alert,
            Optional<String> node,
            Optional<String> function,
            Optional<String> rule) {}

    AlertRoutes(AlertService service, ConsolePart.Events events) {
        this.service = service;
        this.events = events;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/alerts", "Lists alerts, the open ones first.")
                        .query(STATE, NODE, FUNCTION, QueryParameter.LIMIT)
                        .answers(AlertList.class, this::list),
                Route.get("/alerts/{id}", "Returns an alert with its symptoms and its plot.")
                        .answers(AlertDetails.class, this::details),
                Route.get("/silences", "Lists the silences that last or have ended within a week.")
                        .answers(SilenceList.class, _ -> new SilenceList(service.silences())),
                Route.post("/silences", "Keeps alerts from being sent for a time.")
                        .body(NewSilence.class)
                        .answers(Silence.class, this::silence),
                Route.post("/silences/{id}/end", "Ends a silence now.").answers(Silence.class, this::end));
    }

    private Stream<Incident> readable(User user) {
        return service.incidents().stream()
                .filter(each -> each.symptoms().stream()
                        .flatMap(it ->
                                it
                                        .node()
                                        .or(() -> it.measured()
                                                .flatMap(measured ->
                                                        measured.series().node()))
                                        .stream())
                        .distinct()
                        .allMatch(node -> user.mayRead(new NodeId(node))));
    }

    private AlertList list(ApiRequest request) {
        List<Alert.State> states = request.get(STATE);
        String node = request.get(NODE);
        String function = request.get(FUNCTION);
        List<Alert> found = readable(request.user())
                .filter(each -> each.symptoms().stream()
                        .anyMatch(it -> it.node().orElse("").contains(node)
                                && it.function().orElse("").contains(function)))
                .map(Incident::alert)
                .filter(it -> states.isEmpty() || states.contains(it.state()))
                .sorted(Comparator.comparing(Alert::state).thenComparing(Alert::since, Comparator.reverseOrder()))
                .toList();
        return new AlertList(
                found.stream().limit(request.get(QueryParameter.LIMIT)).toList(),
                found.size(),
                service.series(),
                service.sends(),
                Stream.concat(service.problems().stream(), service.unwatched().stream())
                        .toList());
    }

    private Incident find(User user, String id) {
        return readable(user)
                .filter(it -> it.id().equals(id))
                .findFirst()
                .orElseThrow(() -> ApiException.Kind.NOT_FOUND.because("there is no alert '" + id
                        + "'; the console keeps the open ones and the latest " + Watch.ENDED_MAX));
    }

    private AlertDetails details(ApiRequest request) {
        Incident found = find(request.user(), request.path("id"));
        List<AlertSymptom> symptoms = found.symptoms().stream()
                .map(it -> new AlertSymptom(
                        it.rule(),
                        it.finding(),
                        it.since(),
                        !found.hasEnded() && found.current().contains(it.key())))
                .toList();
        return new AlertDetails(found.alert(), symptoms, found.points());
    }

    private Silence silence(ApiRequest request) throws InterruptedException {
        NewSilence asked = request.body(NewSilence.class);
        if (asked.forSeconds < 1 || asked.forSeconds > Silence.LENGTH_MAX.toSeconds()) {
            throw ApiException.Kind.INVALID.because("a silence lasts from 1 second to " + Silence.LENGTH_MAX.toDays()
                    + " days, was " + asked.forSeconds + " seconds");
        }
        Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        Silence silence = new Silence(
                UUID.randomUUID().toString().substring(0, 8),
                request.user().identity().uri(),
                text(asked.comment).orElse(""),
                now,
                now.plusSeconds(asked.forSeconds),
                text(asked.alert).map(id -> find(request.user(), id).id()),
                text(asked.node),
                text(asked.function),
                text(asked.rule));
        if (Stream.of(silence.alert(), silence.node(), silence.function(), silence.rule())
                .allMatch(Optional::isEmpty)) {
            throw ApiException.Kind.INVALID.because(
                    "a silence needs an alert, a node, a function or a rule; the rule '*' means all alerts");
        }
        if (service.silences().size() >= SILENCES_MAX) {
            throw ApiException.Kind.TOO_MANY.because(
                    "there have been " + SILENCES_MAX + " silences within a week; use patterns with '*'");
        }
        service.silence(silence);
        events.add(
                "alerts",
                silence.author() + " has silenced alerts for " + Finding.text(Duration.ofSeconds(asked.forSeconds)));
        return silence;
    }

    private static Optional<String> text(Optional<String> given) {
        if (given.filter(it -> it.length() > TEXT_MAX).isPresent()) {
            throw ApiException.Kind.INVALID.because("the texts of a silence have at most " + TEXT_MAX + " characters");
        }
        return given.map(String::strip).filter(it -> !it.isEmpty());
    }

    private Silence end(ApiRequest request) throws InterruptedException {
        String id = request.path("id");
        Silence ended = service.silences().stream()
                .filter(it -> it.id().equals(id))
                .findFirst()
                .orElseThrow(() -> ApiException.Kind.NOT_FOUND.because(
                        "there is no silence '" + id + "'; GET /silences lists all"))
                .endedAt(Instant.now().truncatedTo(ChronoUnit.MILLIS));
        service.silence(ended);
        events.add("alerts", request.user().identity().uri() + " has ended the silence " + id);
        return ended;
    }
}
