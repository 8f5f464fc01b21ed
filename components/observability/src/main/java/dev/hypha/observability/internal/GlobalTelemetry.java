package dev.hypha.observability.internal;

import io.opentelemetry.api.GlobalOpenTelemetry;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import org.slf4j.LoggerFactory;

/// Finds out whether the process has a global OpenTelemetry, also with the API 1.55, which Spring Boot 4.0 selects.
public final class GlobalTelemetry {
    private static final String AGENT = "io/opentelemetry/javaagent/OpenTelemetryAgent.class";

    private GlobalTelemetry() {}

    /// Whether the application or an agent has set a global instance. It sets none itself.
    public static boolean isSet() {
        try {
            return GlobalOpenTelemetry.isSet();
        } catch (NoSuchMethodError e) {
            return ClassLoader.getSystemResource(AGENT) != null || fieldIsSet();
        }
    }

    /// `get()` cannot be used to ask: it sets an instance that does nothing, and the application's `set` then throws.
    private static boolean fieldIsSet() {
        try {
            Field global = GlobalOpenTelemetry.class.getDeclaredField("globalOpenTelemetry");
            global.setAccessible(true);
            return global.get(null) != null;
        } catch (ReflectiveOperationException | InaccessibleObjectException e) {
            LoggerFactory.getLogger(GlobalTelemetry.class)
                    .warn(
                            "this version of opentelemetry-api hides whether a global instance is set, so none is"
                                    + " used ({}); upgrade it, or add an OpenTelemetryListener to the node",
                            e.toString());
            return false;
        }
    }
}
