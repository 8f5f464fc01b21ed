package dev.hypha.spring.internal;

import dev.hypha.durable.DurableOptions;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/// Chooses the store that the application's beans offer for durable calls.
public record DurableStoreChoice(
        Environment environment, ObjectProvider<DurableOptions> options, ObjectProvider<DataSource> sources) {
    private static final String PROPERTY = "hypha.use-data-source";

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
