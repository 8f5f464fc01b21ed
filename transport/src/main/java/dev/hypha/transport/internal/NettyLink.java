package dev.hypha.transport.internal;

import dev.hypha.security.PeerEvidence;
import dev.hypha.security.SecurityProvider.SocketCheck;
import dev.hypha.spi.internal.BugRecord;
import dev.hypha.spi.internal.ErrorGuard;
import hypha.shaded.io.netty.buffer.ByteBuf;
import hypha.shaded.io.netty.buffer.ByteBufAllocator;
import hypha.shaded.io.netty.buffer.Unpooled;
import hypha.shaded.io.netty.channel.Channel;
import hypha.shaded.io.netty.channel.ChannelHandlerContext;
import hypha.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import hypha.shaded.io.netty.channel.ChannelOutboundBuffer;
import hypha.shaded.io.netty.channel.EventLoop;
import hypha.shaded.io.netty.channel.RecvByteBufAllocator;
import hypha.shaded.io.netty.channel.unix.UnixChannel;
import hypha.shaded.io.netty.handler.ssl.SslHandler;
import hypha.shaded.io.netty.handler.ssl.SslHandshakeCompletionEvent;
import hypha.shaded.io.netty.util.UncheckedBooleanSupplier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/// A link over a socket, with a Netty channel. It reads directly into the connection's receive buffer.
final class NettyLink extends ChannelInboundHandlerAdapter implements SocketLink {
    /// The limits for reading from one connection before others are served.
    private static final int READS_MAX = 64;
    private static final int READ_BYTES_MAX = 16 * FrameParser.BUFFER_BYTES;

    /// The limit for writing before others are served. A socket never fills while its reader outruns the encryption.
    static final int WRITE_BYTES_MAX = 2 << 20;

    private final Channel channel;

    private final @Nullable SslHandler tls;
    private final boolean directWrites;
    private final String address;
    private final FrameConnection connection;
    private final Optional<SocketCheck> socketCheck;
    private final SocketGate gate = new SocketGate();
    private volatile EventLoop loop;
    private LinkReader reader;
    /// Whether it is between two event loops.
    private volatile boolean moves;
    private @Nullable ChannelHandlerContext context;
    private @Nullable Throwable cause;
    private long bytesSincePause;
    private volatile @Nullable DirectWriter direct;

    NettyLink(Channel channel, EventLoop loop, Setup setup, @Nullable SslHandler tls, String address) {
        this.channel = channel;
        this.loop = loop;
        this.tls = tls;
        this.directWrites = setup.options().directWrites();
        this.address = address;
        this.socketCheck = setup.security().socketCheck();
        this.connection = new FrameConnection(this, setup);
        this.reader = connection.reader();
        if (tls == null) {
            channel.config().setRecvByteBufAllocator(new IntoRoom());
        }
    }

    FrameConnection connection() {
        return connection;
    }

    // Calls from the channel.

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        if (directWrites && tls == null && channel instanceof UnixChannel unix) {
            direct = DirectWriter.of(unix.fd());
        }
        NettyIo.limitUnsentBytes(channel);
        socketCheck.ifPresent(check -> gate.start(channel, check));
        connection.opened();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            if (tls != null) {
                reader.receive(bytes);
            } else {
                reader.received();
            }
        } finally {
            bytes.release();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        reader.readComplete();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        reader.closed(cause);
    }

    /// Also handles the end of a channel that was never active, such as a failed attempt to connect.
    @Override
    public void channelUnregistered(ChannelHandlerContext ctx) {
        if (!moves) {
            reader.closed(cause);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof SslHandshakeCompletionEvent over && !over.isSuccess()) {
            connection.ending().tlsFailed(over.cause());
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable thrown) {
        cause = cause instanceof Error ? cause : thrown;
        ErrorGuard.checkUsable("a connection", thrown);
        if (tls != null) {
            connection.ending().tlsFailed(thrown);
        }
        var _ = ctx.close();
    }

    // Calls from the connection.

    @Override
    public void handOver(SocketLink home, LinkReader next, Runnable whenMoved) {
        EventLoop target = ((NettyLink) home).loop;
        reader = next;
        if (target.equals(loop)) {
            whenMoved.run();
            return;
        }
        moves = true;
        channel.config().setAutoRead(false);
        var _ = channel.deregister().addListener(_ -> {
            var _ = target.register(channel).addListener(registered -> {
                if (registered.isSuccess()) { // else Netty has closed the channel
                    loop = target;
                    moves = false;
                    whenMoved.run();
                    execute(() -> channel.config().setAutoRead(true));
                }
            });
        });
    }

    @Override
    public boolean inEventLoop() {
        return loop.inEventLoop();
    }

    @Override
    public void execute(Runnable task) {
        loop.execute(BugRecord.watching(task));
    }

    @Override
    public void schedule(Runnable task, Duration delay) {
        var _ = loop.schedule(BugRecord.watching(task), delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void write(ByteBuf bytes) {
        bytesSincePause += bytes.readableBytes();
        var _ = context().write(bytes, channel.voidPromise());
    }

    @Override
    public boolean flush(Runnable whenDrained) {
        context().flush();
        ChannelOutboundBuffer waiting = channel.unsafe().outboundBuffer();
        if (waiting != null && !waiting.isEmpty()) {
            var _ = context().writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> whenDrained.run());
        } else if (bytesSincePause >= WRITE_BYTES_MAX) {
            // Only a scheduled task waits for the next reads, and only its listener runs if the loop ends before.
            var _ = loop.schedule(() -> {}, 0, TimeUnit.NANOSECONDS).addListener(_ -> whenDrained.run());
        } else {
            return true;
        }
        bytesSincePause = 0;
        return false;
    }

    private ChannelHandlerContext context() {
        ChannelHandlerContext known = context;
        if (known == null) {
            throw new IllegalStateException("not in a pipeline yet");
        }
        return known;
    }

    @Override
    public boolean canWriteNow() {
        return direct != null;
    }

    @Override
    public int writeNow(ByteBuffer bytes, int from, int to) throws IOException {
        DirectWriter writer = direct;
        if (writer == null) {
            throw new IOException("not open for direct writing");
        }
        return writer.write(bytes, from, to);
    }

    @Override
    public boolean isOpen() {
        return channel.isActive();
    }

    @Override
    public void close() {
        var _ = channel.close();
    }

    @Override
    public void release() {
        DirectWriter writer = direct;
        if (writer != null) {
            direct = null;
            writer.close();
        }
    }

    @Override
    public PeerEvidence evidence() {
        gate.pass();
        SocketAddress remote = channel.remoteAddress();
        if (remote instanceof InetSocketAddress inet) {
            return new PeerEvidence.Network(inet.getAddress(), certificates());
        }
        return UnixSockets.evidence(channel, certificates());
    }

    /// The certificates for which the peer has proved that it has the key.
    private List<X509Certificate> certificates() {
        if (tls == null) {
            return List.of();
        }
        try {
            return Stream.of(tls.engine().getSession().getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (SSLPeerUnverifiedException e) {
            return List.of();
        }
    }

    @Override
    public String address() {
        SocketAddress remote = channel.remoteAddress();
        if (remote instanceof InetSocketAddress inet) {
            InetAddress ip = inet.getAddress();
            return ip.getHostAddress() + ":" + inet.getPort();
        }
        return address;
    }

    /// Makes the channel read into the connection's receive buffer, and continue as long as reads fill it.
    private final class IntoRoom implements RecvByteBufAllocator {
        @Override
        @SuppressWarnings("deprecation")
        public Handle newHandle() {
            return new IntoRoomHandle();
        }
    }

    private final class IntoRoomHandle implements RecvByteBufAllocator.ExtendedHandle {
        private int attempted;
        private int last;
        private int reads;
        private int total;

        @Override
        public ByteBuf allocate(ByteBufAllocator unused) {
            return reader.room().retain();
        }

        @Override
        public int guess() {
            return FrameParser.BUFFER_BYTES;
        }

        @Override
        public void reset(hypha.shaded.io.netty.channel.ChannelConfig config) {
            reads = 0;
            total = 0;
        }

        @Override
        public void incMessagesRead(int count) {
            reads += count;
        }

        @Override
        public void lastBytesRead(int bytes) {
            last = bytes;
            total += Math.max(0, bytes);
        }

        @Override
        public int lastBytesRead() {
            return last;
        }

        @Override
        public void attemptedBytesRead(int bytes) {
            attempted = bytes;
        }

        @Override
        public int attemptedBytesRead() {
            return attempted;
        }

        @Override
        public boolean continueReading() {
            return last > 0 && last == attempted && isItsTurn();
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier maybeMore) {
            return last > 0 && maybeMore.get() && isItsTurn();
        }

        private boolean isItsTurn() {
            return reads < READS_MAX && total < READ_BYTES_MAX;
        }

        @Override
        public void readComplete() {}
    }
}
