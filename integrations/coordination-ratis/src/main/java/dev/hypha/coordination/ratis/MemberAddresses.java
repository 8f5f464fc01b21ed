package dev.hypha.coordination.ratis;

import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.NameResolverRegistry;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;
import org.jspecify.annotations.Nullable;

/// Resolves the ids of members for gRPC. Raft's log names members only by id, so a node may come back with another
/// address or port. gRPC has one registry for the JVM, which engines can share because ids are unique.
final class MemberAddresses extends NameResolverProvider {
    private static final String SCHEME = "hypha";
    private static final Map<String, InetSocketAddress> KNOWN = new ConcurrentHashMap<>();
    private static final Set<Resolver> RESOLVERS = ConcurrentHashMap.newKeySet();

    static {
        NameResolverRegistry.getDefaultRegistry().register(new MemberAddresses());
    }

    private MemberAddresses() {}

    static RaftPeer peer(String member) {
        return RaftPeer.newBuilder()
                .setId(member)
                .setAddress(SCHEME + ":///" + member)
                .build();
    }

    static void put(String member, InetSocketAddress address) {
        if (!address.equals(KNOWN.put(member, address))) {
            RESOLVERS.stream().filter(each -> each.member.equals(member)).forEach(Resolver::refresh);
        }
    }

    @Override
    public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args arguments) {
        return SCHEME.equals(target.getScheme())
                ? new Resolver(target.getPath().substring(1), arguments.getSynchronizationContext())
                : null;
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    @Override
    protected int priority() {
        return 0; // DNS stays the default for other users of Ratis
    }

    private static final class Resolver extends NameResolver {
        private final String member;
        private final Executor channel;
        private volatile @Nullable Listener2 listener;

        Resolver(String member, Executor channel) {
            this.member = member;
            this.channel = channel;
        }

        @Override
        public String getServiceAuthority() {
            return SCHEME;
        }

        @Override
        public void start(Listener2 started) {
            listener = started;
            RESOLVERS.add(this);
            refresh();
        }

        @Override
        public void refresh() {
            channel.execute(() -> {
                @Nullable InetSocketAddress address = KNOWN.get(member);
                if (listener != null && address == null) {
                    listener.onError(Status.UNAVAILABLE.withDescription("member " + member + " has not been seen yet"));
                } else if (listener != null) {
                    listener.onResult2(ResolutionResult.newBuilder()
                            .setAddressesOrError(StatusOr.fromValue(List.of(new EquivalentAddressGroup(address))))
                            .build());
                }
            });
        }

        @Override
        public void shutdown() {
            listener = null;
            RESOLVERS.remove(this);
        }
    }
}
