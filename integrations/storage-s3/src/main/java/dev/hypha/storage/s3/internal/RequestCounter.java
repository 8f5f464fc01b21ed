package dev.hypha.storage.s3.internal;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.interceptor.SdkExecutionAttribute;

/// Counts the requests that are sent, also the repeated ones. Thread safe.
final class RequestCounter implements ExecutionInterceptor {
    static final RequestCounter OF_PROCESS = new RequestCounter();

    private final Map<String, Long> counts = new ConcurrentHashMap<>();

    private RequestCounter() {}

    @Override
    public void beforeTransmission(Context.BeforeTransmission request, ExecutionAttributes attributes) {
        counts.merge(attributes.getAttribute(SdkExecutionAttribute.OPERATION_NAME), 1L, Long::sum);
    }

    /// By the name of the operation, such as `GetObject`.
    Map<String, Long> counts() {
        return Map.copyOf(counts);
    }
}
