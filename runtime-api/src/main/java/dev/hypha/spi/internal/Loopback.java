package dev.hypha.spi.internal;

import java.net.InetAddress;

/// Decides to which servers Hypha may speak without TLS.
public final class Loopback {
    private Loopback() {}

    /// Whether a host is `localhost` or a loopback address. Other names are not looked up, as their answer may change.
    public static boolean isHost(String host) {
        try {
            return host.equalsIgnoreCase("localhost")
                    || InetAddress.ofLiteral(host).isLoopbackAddress();
        } catch (IllegalArgumentException name) {
            return false;
        }
    }
}
