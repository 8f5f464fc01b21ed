package dev.hypha.coordination.ratis;

import java.io.ObjectInputFilter;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Set;
import org.apache.ratis.util.IOUtils;
import org.jspecify.annotations.Nullable;

/// Limits what Ratis deserializes. It reads the exceptions of peers as Java objects, and only a filter for the whole
/// JVM can restrict that. The filter leaves all other streams alone.
final class SerialFilter {
    private static final int DEPTH_MAX = 32;
    private static final int LENGTH_MAX = 10_000;
    private static final Set<Class<?>> PARTS = Set.of(
            StackTraceElement.class,
            StackTraceElement[].class,
            Object[].class,
            String.class,
            ArrayList.class,
            Collections.emptyList().getClass());

    /// No exception contains this class.
    private record Probe() implements Serializable {}

    private SerialFilter() {}

    static synchronized void install() {
        if (ObjectInputFilter.Config.getSerialFilter() == null) {
            ObjectInputFilter.Config.setSerialFilter(SerialFilter::check);
        }
        try {
            IOUtils.bytes2Object(IOUtils.object2Bytes(new Probe()), Probe.class);
        } catch (IllegalStateException refused) {
            return;
        }
        throw new IllegalStateException(
                "HYP-COORD-009 the JVM's serial filter lets Ratis deserialize unknown classes;"
                        + " remove jdk.serialFilter, or end it with ';java.lang.*;java.io.*;java.util.*;org.apache.ratis.**;!*'");
    }

    private static ObjectInputFilter.Status check(ObjectInputFilter.FilterInfo info) {
        @Nullable Class<?> type = info.serialClass();
        boolean harmless =
                info.depth() <= DEPTH_MAX && info.arrayLength() <= LENGTH_MAX && (type == null || isListed(type));
        return harmless || !isRatisReading() ? ObjectInputFilter.Status.UNDECIDED : ObjectInputFilter.Status.REJECTED;
    }

    private static boolean isListed(Class<?> type) {
        return PARTS.contains(type)
                || (Throwable.class.isAssignableFrom(type)
                        && (type.getModule().equals(Object.class.getModule())
                                || type.getName().startsWith("org.apache.ratis.")));
    }

    private static boolean isRatisReading() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(IOUtils.class.getName())));
    }
}
