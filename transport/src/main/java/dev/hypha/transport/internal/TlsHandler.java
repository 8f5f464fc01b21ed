package dev.hypha.transport.internal;

import dev.hypha.spi.internal.NodeLog;
import hypha.shaded.io.netty.channel.ChannelHandlerContext;
import hypha.shaded.io.netty.handler.ssl.SslHandler;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import org.slf4j.Logger;

/// A TLS handler that ignores failures after the end of the connection. Otherwise each handshake step that fails after
/// its connection was closed would write to Netty's log, and peers could fill the log by connecting.
final class TlsHandler extends SslHandler {
    private static final Logger LOG = NodeLog.of(TlsHandler.class);

    TlsHandler(SSLEngine engine, Executor steps) {
        super(engine, steps);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) throws Exception {
        if (ctx.isRemoved() || ctx.pipeline().context(NettyLink.class) == null) {
            LOG.debug("the connection is gone", cause);
            return;
        }
        super.exceptionCaught(ctx, cause);
    }
}
