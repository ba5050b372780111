package dev.grapevine.interop.update;

import com.google.common.collect.ImmutableList;
import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.deploy.ClientRequests;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.proto.ChannelId;
import io.grpc.CallOptions;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.gateway.CommitStatusRequest;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.gateway.SignedCommitStatusRequest;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.hyperledger.fabric.protos.orderer.SeekOldest;
import org.hyperledger.fabric.protos.orderer.SeekPosition;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;

/** Finds out whether a peer's access control admits a caller to a resource. The request need not make sense beyond that, but the transaction must be committed. */
record ResourceProbe(Connection connection, ChannelId channel, String transactionId) {
    static final List<String> RESOURCES = List.of(
            "peer/Propose",
            "qscc/GetChainInfo",
            "qscc/GetBlockByNumber",
            "qscc/GetBlockByHash",
            "qscc/GetBlockByTxID",
            "qscc/GetTransactionByID",
            "cscc/GetConfigBlock",
            "cscc/GetChannelConfig",
            "_lifecycle/CheckCommitReadiness",
            "_lifecycle/CommitChaincodeDefinition",
            "_lifecycle/QueryChaincodeDefinition",
            "_lifecycle/QueryChaincodeDefinitions",
            "event/Block",
            "event/FilteredBlock",
            "gateway/CommitStatus");

    private static final Pattern DENIAL = Pattern.compile(
            "(?is).*(access denied|authorization|evaluating policy|policy evaluation|satisfy policy|PERMISSION_DENIED).*");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    boolean isAdmitted(String resource) {
        String[] parts = resource.split("/", 2);
        try {
            return switch (parts[0]) {
                case "peer" -> propose("undefined", "any");
                case "event" -> listen(parts[1].equals("Block"));
                case "gateway" -> askStatus();
                default -> propose(parts[0], parts[1]);
            };
        } catch (StatusRuntimeException failure) {
            return failure.getStatus().getCode() == io.grpc.Status.Code.UNKNOWN
                    && !DENIAL.matcher(failure.getMessage()).matches();
        }
    }

    private boolean propose(String chaincode, String function) {
        ClientRequests requests = new ClientRequests(connection.identity(), ByteString.EMPTY);
        ByteString[] arguments = chaincode.equals("_lifecycle")
                ? new ByteString[] {ByteString.EMPTY}
                : new ByteString[] {ByteString.copyFromUtf8(channel.name()), ByteString.copyFromUtf8("0")};
        return !DENIAL.matcher(EndorserGrpc.newBlockingStub(connection.channel())
                        .withDeadlineAfter(TIMEOUT)
                        .processProposal(
                                requests.sign(requests.proposal(channel.name(), chaincode, function, arguments)))
                        .getResponse()
                        .getMessage())
                .matches();
    }

    private boolean listen(boolean wantsWholeBlocks) {
        SeekPosition oldest = SeekPosition.newBuilder()
                .setOldest(SeekOldest.getDefaultInstance())
                .build();
        Envelope seek = connection.envelope(
                HeaderType.DELIVER_SEEK_INFO,
                channel.name(),
                SeekInfo.newBuilder().setStart(oldest).setStop(oldest).build().toByteString());
        var call = connection
                .channel()
                .newCall(
                        wantsWholeBlocks ? DeliverGrpc.getDeliverMethod() : DeliverGrpc.getDeliverFilteredMethod(),
                        CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT));
        return ImmutableList.copyOf(ClientCalls.blockingServerStreamingCall(call, seek))
                        .getLast()
                        .getStatus()
                == Status.SUCCESS;
    }

    private boolean askStatus() {
        ByteString request = CommitStatusRequest.newBuilder()
                .setChannelId(channel.name())
                .setTransactionId(transactionId)
                .setIdentity(connection.identity().serialized())
                .build()
                .toByteString();
        return GatewayGrpc.newBlockingStub(connection.channel())
                        .withDeadlineAfter(TIMEOUT)
                        .commitStatus(SignedCommitStatusRequest.newBuilder()
                                .setRequest(request)
                                .setSignature(connection.identity().sign(request))
                                .build())
                        .getBlockNumber()
                > 0;
    }
}
