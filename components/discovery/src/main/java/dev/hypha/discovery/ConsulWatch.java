package dev.hypha.discovery;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Watches a service with blocking queries, by their rules
/// (https://developer.hashicorp.com/consul/api-docs/features/blocking): send the last index, and receive an answer
/// when it has changed; start again if the index went backwards; never send an index below 1; and limit the rate if
/// answers arrive immediately. For one thread.
final class ConsulWatch {
    /// The shortest time between two queries: at most ten are sent in a second, however often the service changes.
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final ConsulClient consul;
    private final String service;
    private long index;

    ConsulWatch(ConsulClient consul, String service) {
        this.consul = consul;
        this.service = service;
    }

    /// Waits for the next answer.
    ///
    /// @return all instances; empty if the answer may contain no change
    Optional<List<Announced>> next() throws DiscoveryFailedException, InterruptedException {
        ConsulClient.Answer answer;
        try {
            answer = consul.instances(service, index);
        } catch (DiscoveryFailedException e) {
            // The next answer may come from another agent, or from the same one with another state.
            index = 0;
            throw e;
        }
        boolean news = index == 0 || answer.index() != index;
        index = answer.index() < index ? 0 : Math.max(1, answer.index());
        return news ? Optional.of(answer.instances()) : Optional.empty();
    }

    Duration pause() {
        return PAUSE;
    }
}
