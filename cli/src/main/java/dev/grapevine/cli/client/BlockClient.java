package dev.grapevine.cli.client;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.crypto.LastConfigIndex;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.hyperledger.fabric.protos.orderer.DeliverResponse;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.hyperledger.fabric.protos.orderer.SeekNewest;
import org.hyperledger.fabric.protos.orderer.SeekPosition;
import org.hyperledger.fabric.protos.orderer.SeekSpecified;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;

/** Fetches single blocks by Deliver, which peers and ordering nodes both offer to a channel's readers. A refusal is a {@link CommandFailure}. */
public final class BlockClient {
    private static final long TIMEOUT_SECONDS = 30;

    private final Connection connection;
    private final MethodDescriptor<Envelope, DeliverResponse> deliver;

    /** The answers of a peer and of an ordering node are the same on the wire. */
    private BlockClient(Connection connection, String method) {
        this.connection = connection;
        this.deliver = AtomicBroadcastGrpc.getDeliverMethod().toBuilder()
                .setFullMethodName(method)
                .build();
    }

    public static BlockClient ofPeer(Connection connection) {
        return new BlockClient(connection, DeliverGrpc.getDeliverMethod().getFullMethodName());
    }

    public static BlockClient ofOrderer(Connection connection) {
        return new BlockClient(
                connection, AtomicBroadcastGrpc.getDeliverMethod().getFullMethodName());
    }

    public Block block(String channel, long number) {
        SeekSpecified.Builder position = SeekSpecified.newBuilder().setNumber(number);
        return fetch(channel, SeekPosition.newBuilder().setSpecified(position).build(), "block " + number);
    }

    public Block newest(String channel) {
        SeekPosition position = SeekPosition.newBuilder()
                .setNewest(SeekNewest.getDefaultInstance())
                .build();
        return fetch(channel, position, "the newest block");
    }

    /** The newest configuration block. */
    public Block configuration(String channel) {
        try {
            return block(channel, LastConfigIndex.of(newest(channel)));
        } catch (InvalidProtocolBufferException e) {
            throw new CommandFailure("the newest block of " + channel + " has malformed metadata", e);
        }
    }

    private Block fetch(String channel, SeekPosition position, String what) {
        SeekInfo seek = SeekInfo.newBuilder()
                .setStart(position)
                .setStop(position)
                .setBehavior(SeekInfo.SeekBehavior.FAIL_IF_NOT_READY)
                // An ordering node without a leader still has its blocks.
                .setErrorResponse(SeekInfo.SeekErrorResponse.BEST_EFFORT)
                .build();
        Envelope request = connection.envelope(HeaderType.DELIVER_SEEK_INFO, channel, seek.toByteString());
        DeliverResponse answer = connection.call(() -> {
            CallOptions limited = CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            Iterator<DeliverResponse> answers =
                    ClientCalls.blockingServerStreamingCall(connection.channel(), deliver, limited, request);
            return answers.hasNext() ? answers.next() : DeliverResponse.getDefaultInstance();
        });
        if (!answer.hasBlock()) {
            throw new CommandFailure(
                    "the request for " + what + " of channel " + channel + " was answered with " + answer.getStatus());
        }
        return answer.getBlock();
    }
}
