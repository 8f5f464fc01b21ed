package dev.hypha.discovery;

import dev.hypha.discovery.DiscoveryProblem.Kind;
import hypha.shaded.io.netty.channel.AddressedEnvelope;
import hypha.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import hypha.shaded.io.netty.channel.nio.NioIoHandler;
import hypha.shaded.io.netty.channel.socket.nio.NioDatagramChannel;
import hypha.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import hypha.shaded.io.netty.handler.codec.CorruptedFrameException;
import hypha.shaded.io.netty.handler.codec.dns.DefaultDnsQuestion;
import hypha.shaded.io.netty.handler.codec.dns.DnsRecordType;
import hypha.shaded.io.netty.handler.codec.dns.DnsResponse;
import hypha.shaded.io.netty.handler.codec.dns.DnsResponseCode;
import hypha.shaded.io.netty.resolver.dns.DnsNameResolver;
import hypha.shaded.io.netty.resolver.dns.DnsNameResolverBuilder;
import hypha.shaded.io.netty.resolver.dns.DnsServerAddressStream;
import hypha.shaded.io.netty.resolver.dns.DnsServerAddressStreamProviders;
import hypha.shaded.io.netty.resolver.dns.NoopAuthoritativeDnsServerCache;
import hypha.shaded.io.netty.resolver.dns.NoopDnsCache;
import hypha.shaded.io.netty.resolver.dns.NoopDnsCnameCache;
import hypha.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import hypha.shaded.io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Sends queries to name servers, over UDP, and again over TCP if an answer was truncated. It caches nothing. It asks
/// the servers one after the other until one answers, and asks that one first from then on. For one thread.
final class DnsClient implements AutoCloseable {
    private final String source;
    private final List<InetSocketAddress> servers;
    private final MultiThreadIoEventLoopGroup loop = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("hypha-discovery-dns", true), NioIoHandler.newFactory());
    private final DnsNameResolver resolver;
    private @Nullable InetSocketAddress last;

    DnsClient(String source, List<InetSocketAddress> servers, Duration timeout) {
        this.source = source;
        this.servers = servers;
        DnsNameResolverBuilder builder = new DnsNameResolverBuilder(loop.next())
                .datagramChannelType(NioDatagramChannel.class)
                .socketChannelType(NioSocketChannel.class)
                .resolveCache(NoopDnsCache.INSTANCE)
                .cnameCache(NoopDnsCnameCache.INSTANCE)
                .authoritativeDnsServerCache(NoopAuthoritativeDnsServerCache.INSTANCE)
                .queryTimeoutMillis(timeout.toMillis());
        resolver = builder.build();
    }

    /// The name servers, for messages.
    String servers() {
        return servers.isEmpty() ? "of the system" : servers.toString();
    }

    /// Sends one query. The refusal of all servers to answer it also counts as an answer.
    ///
    /// @throws DiscoveryFailedException if no server answers, or the answer cannot be read
    DnsAnswer ask(String name, DnsRecordType type) throws DiscoveryFailedException, InterruptedException {
        @Nullable DnsAnswer evasion = null;
        @Nullable DiscoveryFailedException failure = null;
        for (InetSocketAddress server : inTurn(name)) {
            try {
                DnsAnswer answer = ask(server, name, type);
                if (answer.code().equals(DnsResponseCode.NOERROR)
                        || answer.code().equals(DnsResponseCode.NXDOMAIN)) {
                    last = server;
                    return answer;
                }
                evasion = answer;
            } catch (DiscoveryFailedException e) {
                failure = e;
            }
        }
        if (evasion != null) {
            return evasion;
        }
        throw failure == null ? unreachable(name, null) : failure;
    }

    private List<InetSocketAddress> inTurn(String name) {
        List<InetSocketAddress> all = new ArrayList<>(servers);
        if (all.isEmpty()) {
            DnsServerAddressStream system =
                    DnsServerAddressStreamProviders.platformDefault().nameServerAddressStream(name + ".");
            for (int i = 0; i < system.size(); i++) {
                all.add(system.next());
            }
        }
        InetSocketAddress first = last;
        if (first != null && all.remove(first)) {
            all.addFirst(first);
        }
        return all;
    }

    private DnsAnswer ask(InetSocketAddress server, String name, DnsRecordType type)
            throws DiscoveryFailedException, InterruptedException {
        Future<AddressedEnvelope<DnsResponse, InetSocketAddress>> query =
                resolver.query(server, new DefaultDnsQuestion(name + ".", type));
        var _ = query.await();
        AddressedEnvelope<DnsResponse, InetSocketAddress> envelope = query.getNow();
        if (envelope == null) {
            throw unreachable(name, query.cause());
        }
        try {
            return DnsAnswer.of(envelope.content());
        } catch (CorruptedFrameException | IndexOutOfBoundsException e) {
            throw new DiscoveryFailedException(new DiscoveryProblem(
                    Kind.UNREADABLE,
                    source,
                    "the answer of " + envelope.sender() + " for '" + name + "' is malformed: " + e.getMessage(),
                    "check that a name server is at that port"));
        } finally {
            envelope.release();
        }
    }

    private DiscoveryFailedException unreachable(String name, @Nullable Throwable cause) {
        Throwable deepest = cause;
        while (deepest != null && deepest.getCause() != null) {
            deepest = deepest.getCause();
        }
        return new DiscoveryFailedException(new DiscoveryProblem(
                Kind.UNREACHABLE,
                source,
                "no answer for '" + name + "' from the name server " + servers()
                        + (deepest == null ? "" : " (" + deepest.getClass().getSimpleName() + ")"),
                "check that it runs and can be reached over UDP and TCP, or choose another with ?resolver=host:port"));
    }

    @Override
    public void close() {
        resolver.close();
        Future<?> _ = loop.shutdownGracefully(100, 2000, TimeUnit.MILLISECONDS);
    }
}
