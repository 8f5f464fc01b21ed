package shop;

import dev.hypha.cluster.ClusterRuntime;
import java.time.Duration;

/// How a client of either state connects.
public class Connection {
    public static ClusterRuntime open(String endpoint) throws Exception {
        return ClusterRuntime.builder()
                .cluster("shop")
                .client()
                .peers(endpoint)
                .connectTimeout(Duration.ofMinutes(2))
                .start();
    }
}
