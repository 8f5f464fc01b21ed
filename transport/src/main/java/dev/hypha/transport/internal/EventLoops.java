package dev.hypha.transport.internal;

import hypha.shaded.io.netty.channel.IoEventLoop;
import hypha.shaded.io.netty.channel.IoHandlerFactory;
import hypha.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import hypha.shaded.io.netty.channel.SingleThreadIoEventLoop;
import java.util.concurrent.Executor;

/// Netty's event loops, which go on after an `Error`. Netty's own end with it, and their connections stay open and
/// deaf.
final class EventLoops extends MultiThreadIoEventLoopGroup {
    EventLoops(int threads, IoHandlerFactory handlers) {
        super(threads, LoopThread.factory("hypha-io"), handlers);
    }

    @Override
    protected IoEventLoop newChild(Executor executor, IoHandlerFactory handlers, Object... unused) {
        return new SingleThreadIoEventLoop(this, executor, handlers) {
            @Override
            protected void run() {
                LoopWatch.runWatched(this, super::run);
            }
        };
    }
}
