package dev.grapevine.cli.dev;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.grapevine.base.Printable;
import dev.grapevine.base.time.Completions;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.contract.RunningContract;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.peer.Response;

/** Lists the functions of the network's chaincodes, and asks each build of a contract only once. It is thread-safe. */
final class FunctionCatalogue {
    private static final int BUILDS = 100;

    private final DevNetwork network;
    private final Cache<UUID, ObjectNode> byBuild =
            CacheBuilder.newBuilder().maximumSize(BUILDS).build();

    FunctionCatalogue(DevNetwork network) {
        this.network = network;
    }

    ObjectNode list(PageRequest request) throws IOException {
        ChannelId channel = network.layout()
                .channel(request.allowing("channel", "chaincode").text("channel", DevNetwork.CHANNEL));
        String chaincode = request.text("chaincode");
        Optional<RunningContract> own = new ChannelsView(network).contract(chaincode);
        if (own.isEmpty()) {
            // A chaincode that runs as a service can change without the network's knowledge.
            return read(channel, chaincode, new ParameterNames());
        }
        RunningContract contract = own.get();
        try {
            return byBuild.get(
                    contract.buildId(),
                    () -> read(
                            channel,
                            chaincode,
                            ParameterNames.in(contract.spec().directory())));
        } catch (ExecutionException e) {
            throw new IOException(Printable.reason(Completions.cause(e)), e);
        }
    }

    private ObjectNode read(ChannelId channel, String chaincode, ParameterNames names) throws IOException {
        Response response = network.metadata().read(channel, chaincode);
        return response.getStatus() == Status.SUCCESS_VALUE
                ? FunctionsView.of(response.getPayload().toStringUtf8(), names).json()
                : FunctionsView.refused(response.getMessage());
    }
}
