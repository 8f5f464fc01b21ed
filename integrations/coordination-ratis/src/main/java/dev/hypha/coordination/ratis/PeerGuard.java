package dev.hypha.coordination.ratis;

import dev.hypha.security.SecurityRefusal;
import dev.hypha.security.SpiffeId;
import dev.hypha.spi.internal.NodeLog;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.slf4j.Logger;

/// Admits only the Raft messages of nodes. Ratis' services for clients and administration are closed to everyone.
///
/// Ratis does not check whom a message is for. A node that has lost its folder would then answer for the member that
/// it was before, so this class checks it.
///
/// @param member the id of this member
record PeerGuard(String member, Optional<PeerTls> tls) implements ServerInterceptor {
    private static final Logger LOG = NodeLog.of(PeerGuard.class);

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Optional<SpiffeId> caller;
        try {
            caller = tls.map(it -> it.identify(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION)));
        } catch (SecurityRefusal e) {
            return refuse(call, String.valueOf(e.getMessage()));
        }
        String who = caller.map(SpiffeId::uri).orElse("a caller without a certificate");
        if (!RaftServerProtocolServiceGrpc.SERVICE_NAME.equals(
                call.getMethodDescriptor().getServiceName())) {
            return refuse(call, who + " must use the node's own port; this one is only for replication");
        }
        if (caller.isPresent() && caller.get().role() != SpiffeId.Role.NODE) {
            return refuse(call, who + " is a client, and only nodes may act as members");
        }
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            private boolean refused;

            @Override
            public void onMessage(Q message) {
                if (refused) {
                    return;
                }
                RaftProtos.RaftRpcRequestProto header = header(message);
                if (!header.getReplyId().toStringUtf8().equals(member)) {
                    refused = true;
                    call.close(Status.NOT_FOUND.withDescription("this is member " + member), new Metadata());
                } else if (caller.isPresent()
                        && !header.getRequestorId()
                                .toStringUtf8()
                                .startsWith(caller.get().name() + "~")) {
                    refused = true;
                    var unusedListener = refuse(call, who + " claims to be another member");
                } else {
                    super.onMessage(message);
                }
            }

            @Override
            public void onHalfClose() {
                if (!refused) {
                    super.onHalfClose();
                }
            }
        };
    }

    private static RaftProtos.RaftRpcRequestProto header(Object message) {
        return switch (message) {
            case RaftProtos.AppendEntriesRequestProto request -> request.getServerRequest();
            case RaftProtos.RequestVoteRequestProto request -> request.getServerRequest();
            case RaftProtos.InstallSnapshotRequestProto request -> request.getServerRequest();
            case RaftProtos.StartLeaderElectionRequestProto request -> request.getServerRequest();
            default -> RaftProtos.RaftRpcRequestProto.getDefaultInstance();
        };
    }

    private <Q> ServerCall.Listener<Q> refuse(ServerCall<Q, ?> call, String why) {
        LOG.warn(
                "HYP-AUTH-001 member {} refuses {} from {}: {}",
                member,
                call.getMethodDescriptor().getFullMethodName(),
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR),
                why);
        call.close(Status.PERMISSION_DENIED.withDescription(why), new Metadata());
        return new ServerCall.Listener<>() {};
    }
}
