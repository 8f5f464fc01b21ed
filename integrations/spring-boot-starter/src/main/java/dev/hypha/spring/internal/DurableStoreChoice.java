package dev.hypha.spring.internal;

import dev.hypha.durable.Durable;
import dev.hypha.durable.DurableOptions;
import dev.hypha.durable.internal.DurableHooks;
import dev.hypha.spring.HyphaRuntime;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/// Chooses the store that the application's beans offer for durable calls.
public record DurableStoreChoice(
        Environment environment, ObjectProvider<DurableOptions> options, ObjectProvider<DataSource> sources) {
    private static final String PROPERTY = "hypha.use-data-source";
    private static final String JOIN = "hypha.join-transactions";

    /// Gives a node its store.
    Durable launch(ManagedRuntime runtime) {
        Durable durable =
                ofBeans().map(chosen -> Durable.start(runtime, chosen)).orElseGet(() -> Durable.of(runtime));
        if (joins().orElse(false) && !DurableHooks.joins(runtime)) {
            DataSource source = sources.getIfUnique();
            if (source == null) {
                throw new StartRefusal(
                        "HYP-BOOT-008 " + JOIN + " needs the data source whose transactions durable calls join",
                        "mark one as @Primary, or remove the property");
            }
            DurableHooks.join(runtime, SpringTransactions.of(source));
        }
        return durable;
    }

    private Optional<Boolean> joins() {
        return Optional.ofNullable(
                Binder.get(environment).bind(JOIN, Boolean.class).orElse(null));
    }

    /// Released applications may wait for a call within the transaction that submits it, so they join only if asked.
    void warnIfTransactionsAreNotJoined(ManagedRuntime runtime) {
        if (joins().isEmpty() && !DurableHooks.joins(runtime)) {
            sources.ifUnique(source -> {
                if (DurableHooks.isStoredIn(runtime, source)) {
                    LoggerFactory.getLogger(HyphaRuntime.class)
                            .warn(
                                    "HYP-BOOT-010 durable calls are stored in the application's database, but submit does not join its transactions, so a call outlives a rollback. Set {} to true, or to false if that is intended",
                                    JOIN);
                }
            });
        }
    }

    /// The name under which its schedules are stored.
    Optional<String> application() {
        return Optional.ofNullable(environment.getProperty("spring.application.name"))
                .filter(name -> !name.isBlank());
    }

    /// Whether the properties name a store, which the node then opens itself.
    boolean isConfigured() {
        return Stream.of("hypha.durable.path", "hypha.durable.url")
                .anyMatch(name -> !Binder.get(environment)
                        .bind(name, String.class)
                        .orElseGet(() -> "")
                        .isBlank());
    }

    /// A bean of options, or else the application's data source.
    public Optional<DurableOptions> ofBeans() {
        DurableOptions own = options.getIfAvailable();
        if (own != null) {
            return Optional.of(own);
        } else if (isConfigured()
                || !Binder.get(environment).bind(PROPERTY, Boolean.class).orElseGet(() -> true)
                || sources.stream().findAny().isEmpty()) {
            return Optional.empty();
        }
        DataSource source = sources.getIfUnique();
        if (source == null) {
            throw new StartRefusal(
                    "HYP-BOOT-008 durable calls could be stored in several data sources",
                    "mark one as @Primary, or set hypha.durable.url, or " + PROPERTY + "=false");
        }
        return Optional.of(SpringTransactions.optionsFor(source));
    }
}
