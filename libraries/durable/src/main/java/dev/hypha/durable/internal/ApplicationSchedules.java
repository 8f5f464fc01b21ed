package dev.hypha.durable.internal;

import dev.hypha.Call;
import dev.hypha.DistributedRuntime;
import dev.hypha.durable.Cron;
import dev.hypha.durable.DurableException;
import dev.hypha.durable.DurableOperator;
import dev.hypha.durable.internal.data.EncodedCall;
import dev.hypha.durable.internal.data.OptionNote;
import dev.hypha.durable.internal.store.Schedules.Declaration;
import dev.hypha.spi.internal.NodeLog;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/// Stores the schedules that one application declares. Several applications may share a database, and choose the same
/// name. A schedule is another's if both its application and its function differ, because either may be renamed. The
/// later application then stores its own as `NAME--APPLICATION`.
public final class ApplicationSchedules {
    private static final Logger LOG = NodeLog.of(ApplicationSchedules.class);
    private static final String SEPARATOR = "--";
    private static final int NAME_LENGTH_MAX = 64;
    private static final int HASH_LENGTH = 8;

    private final DurableService service;
    private final Optional<String> application;

    /// New schedules beside another application's that may still lack its pause, because a request has failed.
    private final Set<String> unsettled = ConcurrentHashMap.newKeySet();

    /// @param application empty if it has no name
    public ApplicationSchedules(DistributedRuntime node, Optional<String> application) {
        this.service = DurableService.of(node);
        this.application = application;
    }

    public void define(String name, Cron cron, Call<?> call) {
        List<Declaration> all = declarations();
        String function = call.function().name();
        String found = storedName(name, function, all);
        String own = find(name, all).filter(this::isOwn).isPresent() ? name : found;
        Optional<Declaration> stored = find(own, all);
        if (stored.isEmpty() && !own.equals(name)) {
            unsettled.add(own);
        }
        EncodedCall encoded = EncodedCall.of(call, List.of(), service.host());
        var _ = Requester.current(service)
                .ask(
                        new Request.DefineSchedule(
                                own,
                                cron,
                                application
                                        .map(it -> OptionNote.APPLICATION.addTo(encoded, it))
                                        .orElse(encoded)),
                        Boolean.class);
        if (!own.equals(name)
                && find(name, all).filter(it -> it.function().equals(function)).isPresent()) {
            merge(name, own);
            LOG.warn(
                    "HYP-DUR-049 an earlier release has stored {} as the schedule '{}' too, which is removed so that it runs once. Restart the application to which that name belongs, and pause its schedule again if it was paused",
                    function,
                    name);
        } else if (!own.equals(found)) {
            merge(found, name);
            LOG.warn(
                    "HYP-DUR-049 the schedules '{}' and '{}' have the same function, {}, so the second is removed",
                    name,
                    found,
                    function);
        } else if (unsettled.contains(own)
                && find(name, all).filter(it -> isOfOther(it, function)).isPresent()) {
            passPauseOn(name, own);
            Declaration other = find(name, all).orElseThrow();
            LOG.warn(
                    "HYP-DUR-049 the schedule '{}' belongs to the application {}, and runs {}. Both are kept: that of {} is stored as '{}'. If the other is obsolete, remove it with 'hypha durable schedule remove'",
                    name,
                    other.application().orElseThrow(),
                    other.function(),
                    function,
                    own);
        }
        unsettled.remove(own);
        stored.filter(it -> it.application().isEmpty() && !it.function().equals(function))
                .ifPresent(it -> LOG.warn(
                        "HYP-DUR-049 the schedule '{}' now runs {} instead of {}. If that belongs to another application, give each a spring.application.name, or its own name for the schedule",
                        own,
                        function,
                        it.function()));
    }

    private void merge(String removed, String kept) {
        passPauseOn(removed, kept);
        var _ = service.durable().unschedule(removed);
    }

    /// The two may be one schedule whose function was renamed, which must not run against an operator's order.
    private void passPauseOn(String from, String to) {
        DurableOperator operator = service.durable().operator();
        Set<String> paused = operator.pausedSchedules().keySet();
        if (paused.contains(from) || paused.contains(to)) {
            var _ = operator.pauseSchedule(to);
            LOG.warn(
                    "HYP-DUR-049 the schedule '{}' is paused, because an operator has paused it or '{}'. To let it run, use 'hypha durable schedule resume {}'",
                    to,
                    from,
                    to);
        }
    }

    /// Whether another application has defined the name at the same moment, and its definition has remained.
    public boolean isReplaced(String name, Call<?> call) {
        List<Declaration> all = declarations();
        String own = storedName(name, call.function().name(), all);
        return !own.equals(name) && find(own, all).isEmpty();
    }

    /// Whether any application has stored a schedule of a name.
    public boolean isStored(String name) {
        return declarations().stream()
                .anyMatch(each -> each.name().equals(name) || each.name().startsWith(name + SEPARATOR));
    }

    public void remove(String name, Call<?> call) {
        List<Declaration> all = declarations();
        if (find(name, all).filter(this::isOwn).isPresent()) {
            removeStored(name);
        }
        removeStored(storedName(name, call.function().name(), all));
    }

    private void removeStored(String own) {
        if (service.durable().unschedule(own)) {
            LOG.warn(
                    "HYP-DUR-049 the schedule '{}' is removed for all processes, because its cron is '-'. To keep only this process from running it, set hypha.durable.concurrency=0 instead",
                    own);
        }
    }

    private String storedName(String name, String function, List<Declaration> all) {
        String qualified = qualified(name);
        return all.stream()
                .filter(each -> each.name().equals(qualified)
                        || (each.name().startsWith(name + SEPARATOR)
                                && each.application().isPresent()
                                && each.function().equals(function)))
                .map(Declaration::name)
                .findFirst()
                .orElse(find(name, all).filter(it -> isOfOther(it, function)).isPresent() ? qualified : name);
    }

    private boolean isOwn(Declaration stored) {
        return application.isPresent() && stored.application().equals(application);
    }

    private boolean isOfOther(Declaration stored, String function) {
        return stored.application().isPresent()
                && !stored.application().equals(application)
                && !stored.function().equals(function);
    }

    private String qualified(String name) {
        String whole = name + SEPARATOR + application.orElse("application").replaceAll("[^\\w.-]", "_");
        return whole.length() <= NAME_LENGTH_MAX
                ? whole
                : whole.substring(0, NAME_LENGTH_MAX - HASH_LENGTH)
                        + HexFormat.of().toHexDigits(whole.hashCode());
    }

    private static Optional<Declaration> find(String name, List<Declaration> all) {
        return all.stream().filter(each -> each.name().equals(name)).findAny();
    }

    /// A node without a store does not learn the applications.
    private List<Declaration> declarations() {
        if (service.hasStore()) {
            return service.ownStore().schedules().declarations();
        }
        try {
            return service.durable().operator().schedules().stream()
                    .map(each -> new Declaration(each.name(), each.function(), Optional.empty()))
                    .toList();
        } catch (DurableException e) {
            return List.of(); // it may lack the right; the definition reports any other problem
        }
    }
}
