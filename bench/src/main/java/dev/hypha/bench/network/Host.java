package dev.hypha.bench.network;

/// Where a worker is.
///
/// @param address of IPv4
/// @param port on which it listens
/// @param publicPort to which others connect; that of a relay, or else the same
public record Host(String address, int port, int publicPort) {
    static final String LOOPBACK = "127.0.0.1";

    /// Reads what [#asArgument] has written.
    static Host parse(String argument) {
        String[] parts = argument.split(":", -1);
        return new Host(parts[0], Integer.parseInt(parts[1]), Integer.parseInt(parts[2]));
    }

    String asArgument() {
        return address + ":" + port + ":" + publicPort;
    }

    /// The address and the port to which others connect.
    public String publicAddress() {
        return address + ":" + publicPort;
    }
}
