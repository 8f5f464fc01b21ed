package dev.hypha.cluster;

import dev.hypha.security.Identity;
import dev.hypha.security.PeerClaim;
import dev.hypha.security.PeerEvidence;
import dev.hypha.security.SecurityProvider;
import dev.hypha.security.SpiffeId;
import java.net.InetAddress;
import java.util.Optional;

/// Accepts every node under the name that it claims.
record Named(SpiffeId own) implements SecurityProvider {
    static Named node(String name) {
        return new Named(SpiffeId.node("policy", name));
    }

    static Named client(String name) {
        return new Named(SpiffeId.client("policy", name));
    }

    @Override
    public void checkListen(InetAddress address) {}

    @Override
    public void checkConnect(InetAddress address) {}

    @Override
    public Identity authenticate(PeerEvidence evidence, PeerClaim claim) {
        String name = claim.node().name();
        return (claim.runsCalls() ? SpiffeId.node("policy", name) : SpiffeId.client("policy", name)).identity();
    }

    @Override
    public Optional<SpiffeId> self() {
        return Optional.of(own);
    }
}
