package dev.hypha.bench.calls;

import static java.nio.charset.StandardCharsets.UTF_8;

import hypha.shaded.io.netty.bootstrap.Bootstrap;
import hypha.shaded.io.netty.bootstrap.ServerBootstrap;
import hypha.shaded.io.netty.buffer.ByteBuf;
import hypha.shaded.io.netty.channel.Channel;
import hypha.shaded.io.netty.channel.ChannelInitializer;
import hypha.shaded.io.netty.channel.EventLoopGroup;
import hypha.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import hypha.shaded.io.netty.channel.epoll.Epoll;
import hypha.shaded.io.netty.channel.epoll.EpollIoHandler;
import hypha.shaded.io.netty.channel.epoll.EpollServerSocketChannel;
import hypha.shaded.io.netty.channel.epoll.EpollSocketChannel;
import hypha.shaded.io.netty.channel.nio.NioIoHandler;
import hypha.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import hypha.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Calls with hand-written frames on one connection: the length, an id, and either two numbers or a [Payload].
final class BareNetty implements CallSystem {
    private static final byte NUMBERS = 0;
    private static final byte PAYLOAD = 1;
    private static final int BODY = Long.BYTES + 1;

    private final boolean runsFunctions;
    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(
            1, Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    private final AtomicLong ids = new AtomicLong();
    private final Caller caller = new Caller();

    /// @param runsFunctions whether the server makes objects, and starts a virtual thread for each call; otherwise it
    ///     returns the bytes of a record as they are
    BareNetty(boolean runsFunctions) {
        this.runsFunctions = runsFunctions;
    }

    @Override
    public void serve(int port, Path folder) throws InterruptedException {
        var _ = new ServerBootstrap()
                .group(loop)
                .channelFactory(
                        () -> Epoll.isAvailable() ? new EpollServerSocketChannel() : new NioServerSocketChannel())
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(new Server());
                    }
                })
                .bind(InetAddress.getLoopbackAddress(), port)
                .sync();
    }

    @Override
    public void connect(int port, Path folder) throws InterruptedException {
        var _ = new Bootstrap()
                .group(loop)
                .channel(Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class)
                .handler(caller)
                .connect(InetAddress.getLoopbackAddress(), port)
                .sync();
    }

    @Override
    public CompletableFuture<Integer> add(int a, int b) {
        return caller.call(new Call<>(ids.incrementAndGet(), a, b, null));
    }

    @Override
    public CompletableFuture<Payload> echo(long id, String name, byte[] body) {
        return caller.call(new Call<>(ids.incrementAndGet(), 0, 0, new Payload(id, name, body)));
    }

    private static void write(BatchingConnection out, long id, int a, int b) {
        int length = BODY + 2 * Integer.BYTES;
        out.room(Integer.BYTES + length)
                .writeInt(length)
                .writeLong(id)
                .writeByte(NUMBERS)
                .writeInt(a)
                .writeInt(b);
    }

    private static void write(BatchingConnection out, long id, Payload payload) {
        byte[] name = payload.name().getBytes(UTF_8);
        int length = BODY + Long.BYTES + Short.BYTES + name.length + payload.body().length;
        out.room(Integer.BYTES + length)
                .writeInt(length)
                .writeLong(id)
                .writeByte(PAYLOAD)
                .writeLong(payload.id())
                .writeShort(name.length)
                .writeBytes(name)
                .writeBytes(payload.body());
    }

    private static Payload read(ByteBuf in, int from, int to) {
        int nameAt = from + Long.BYTES + Short.BYTES;
        byte[] name = new byte[in.getShort(from + Long.BYTES)];
        byte[] body = new byte[to - nameAt - name.length];
        in.getBytes(nameAt, name).getBytes(nameAt + name.length, body);
        return new Payload(in.getLong(from), new String(name, UTF_8), body);
    }

    /// A call is its own future.
    private final class Call<R> extends CompletableFuture<R> implements BatchingConnection.Message {
        private final long id;
        private final int a;
        private final int b;
        private final @Nullable Payload payload;

        Call(long id, int a, int b, @Nullable Payload payload) {
            this.id = id;
            this.a = a;
            this.b = b;
            this.payload = payload;
        }

        @Override
        public void writeTo(BatchingConnection out) {
            caller.expect(this);
            if (payload == null) {
                write(out, id, a, b);
            } else {
                write(out, id, payload);
            }
        }

        @SuppressWarnings("unchecked") // the kind of the reply is that of the call
        void answer(Object result) {
            complete((R) result);
        }
    }

    private static final class Caller extends BatchingConnection {
        /// By the low bits of their ids.
        private @Nullable Call<?>[] pending = new Call<?>[4096];

        <R> Call<R> call(Call<R> call) {
            send(call);
            return call;
        }

        private int slot(long id) {
            return (int) id & (pending.length - 1);
        }

        void expect(Call<?> call) {
            while (pending[slot(call.id)] != null) {
                @Nullable Call<?>[] all = pending;
                pending = new Call<?>[2 * all.length];
                for (@Nullable Call<?> each : all) {
                    if (each != null) {
                        pending[slot(each.id)] = each;
                    }
                }
            }
            pending[slot(call.id)] = call;
        }

        @Override
        void onFrame(ByteBuf in, int from, int to) {
            int slot = slot(in.getLong(from));
            Call<?> call = Objects.requireNonNull(pending[slot]);
            pending[slot] = null;
            call.answer(
                    in.getByte(from + Long.BYTES) == NUMBERS
                            ? (Object) in.getInt(from + BODY)
                            : read(in, from + BODY, to));
        }
    }

    private final class Server extends BatchingConnection {
        @Override
        void onFrame(ByteBuf in, int from, int to) {
            long id = in.getLong(from);
            if (in.getByte(from + Long.BYTES) == NUMBERS) {
                int a = in.getInt(from + BODY);
                int b = in.getInt(from + BODY + Integer.BYTES);
                if (runsFunctions) {
                    Thread.startVirtualThread(() -> send(out -> write(out, id, a + b, 0)));
                } else {
                    write(this, id, a + b, 0);
                }
            } else if (runsFunctions) {
                Payload payload = read(in, from + BODY, to);
                Thread.startVirtualThread(() -> send(out -> write(out, id, payload)));
            } else {
                int length = Integer.BYTES + to - from;
                room(length).writeBytes(in, from - Integer.BYTES, length);
            }
        }
    }
}
