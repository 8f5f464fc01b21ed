package dev.hypha.coordination.etcd;

import dev.hypha.spi.internal.BackgroundLoop;
import dev.hypha.spi.internal.NodeLog;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;

/// Warns before etcd reaches its quota, at which it takes no more writes from any of its users.
final class QuotaWatch implements AutoCloseable {
    private static final Logger LOG = NodeLog.of(QuotaWatch.class);
    private static final double WARNED_FROM = 0.7;
    private static final Duration PAUSE = Duration.ofMinutes(1);
    private static final Duration PAUSE_AFTER_WARNING = Duration.ofMinutes(5);

    private final BackgroundLoop loop;

    QuotaWatch(Gateway gateway) {
        loop = new BackgroundLoop("etcd-quota", () -> {
                    Optional<String> warning = warning(gateway);
                    warning.ifPresent(LOG::warn);
                    return warning.isPresent() ? PAUSE_AFTER_WARNING : PAUSE;
                })
                .startAfter(PAUSE);
    }

    static Optional<String> warning(Gateway gateway) {
        String metrics;
        try {
            metrics = gateway.metrics();
        } catch (IOException e) {
            return Optional.empty(); // the operations of coordination report that
        }
        double used = value(metrics, "etcd_mvcc_db_total_size_in_use_in_bytes");
        double quota = value(metrics, "etcd_server_quota_backend_bytes");
        if (quota <= 0 || used < WARNED_FROM * quota) {
            return Optional.empty();
        }
        return Optional.of("HYP-COORD-015 etcd uses " + Math.round(used / 1e6) + " of its " + Math.round(quota / 1e6)
                + " MB, and takes no writes when they are full; start it with --auto-compaction-retention=5m,"
                + " or raise --quota-backend-bytes");
    }

    static double value(String metrics, String name) {
        Matcher line = Pattern.compile("(?m)^" + name + " (\\d[\\d.e+]*)$").matcher(metrics);
        return line.find() ? Double.parseDouble(line.group(1)) : 0;
    }

    @Override
    public void close() {
        loop.close();
    }
}
