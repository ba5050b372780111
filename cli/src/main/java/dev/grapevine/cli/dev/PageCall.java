package dev.grapevine.cli.dev;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.CallerOptions;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.ca.EnrolledUsers;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.devnet.layout.Topology;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.hyperledger.fabric.protos.gateway.CommitStatusResponse;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;

/** Calls a contract for the web page. The call goes through the gateway of the user's organisation, as an application's call would. */
record PageCall(DevNetwork network, PageRequest request) {
    PageCall {
        request.allowing(
                "channel",
                "organisation",
                "user",
                "enrolled",
                "chaincode",
                "function",
                "arguments",
                "transient",
                "endorsers",
                "init");
    }

    String channel() {
        return network.layout()
                .channel(request.text("channel", DevNetwork.CHANNEL))
                .name();
    }

    ObjectNode evaluate() throws IOException {
        try (Connection connection = connect()) {
            GatewayClient gateway = new GatewayClient(connection, channel());
            return result(simulate(gateway, gateway::evaluate));
        }
    }

    /** @param held whether the block is held back, so that the commit cannot be awaited */
    ObjectNode submit(boolean held) throws IOException {
        try (Connection connection = connect()) {
            GatewayClient gateway = new GatewayClient(connection, channel());
            GatewayClient.Endorsed transaction =
                    simulate(gateway, proposal -> gateway.endorse(proposal, request.texts("endorsers")));
            ObjectNode json = result(transaction.result()).put("transaction", transaction.id());
            if (held) {
                gateway.submit(transaction);
                return json;
            }
            CommitStatusResponse status = gateway.order(transaction);
            return json.put("block", status.getBlockNumber())
                    .put("code", status.getResult().name());
        }
    }

    /** Sends the call's proposal, and adds to a failure the reason that the contract's shim has hidden. */
    private <T> T simulate(GatewayClient gateway, Function<GatewayClient.Proposed, T> send) {
        GatewayClient.Proposed proposal = gateway.propose(call());
        try {
            return send.apply(proposal);
        } catch (CommandFailure failure) {
            throw network.hiddenRefusal(proposal.id())
                    .map(refusal -> new CommandFailure(failure.getMessage() + "\n" + refusal))
                    .orElse(failure);
        }
    }

    /** Returns the commands that evaluate and submit this call. */
    ObjectNode commands() throws IOException {
        CallCommand command = new CallCommand(
                organisation().endpoint().toString(), network.layout().hasTls(), user(), channel(), call());
        return Json.object().put("evaluate", command.query()).put("submit", command.invoke(request.texts("endorsers")));
    }

    private static ObjectNode result(ByteString result) {
        return Json.object().put("result", PageText.value(result)).set("exactResult", PageText.exact(result));
    }

    private GatewayClient.Call call() {
        ChaincodeInput input = ChaincodeInput.newBuilder()
                .addArgs(ByteString.copyFromUtf8(request.text("function")))
                .addAllArgs(request.values("arguments"))
                .setIsInit(request.flag("init"))
                .build();
        return new GatewayClient.Call(request.text("chaincode"), input, request.valuesByName("transient"));
    }

    private Organisation organisation() {
        Layout layout = network.layout();
        return layout.organisation(request.text(
                "organisation", layout.members(layout.channel(channel())).get(0).name()));
    }

    /** An application may enrol the name of a declared user, and the member {@code enrolled} then chooses between the two. */
    private MemberFiles user() throws IOException {
        String name = request.text("user", Organisation.USER);
        List<String> declared = network.layout().users(organisation());
        if (declared.contains(name) && !request.flag("enrolled")) {
            return organisation().user(name);
        }
        EnrolledUsers enrolled = new EnrolledUsers(organisation());
        List<String> known = new ArrayList<>(request.flag("enrolled") ? List.of() : declared);
        known.addAll(enrolled.names());
        Topology.requireKnown("user", name, known);
        return enrolled.standIn(name);
    }

    private Connection connect() throws IOException {
        Organisation organisation = organisation();
        return Connection.open(
                organisation.endpoint().toString(),
                CallerOptions.load(organisation.mspId().name(), user().msp(), SignatureProvider.fastest()),
                new TlsFiles(network.layout().hasTls() ? organisation.tlsCa() : null, null, null));
    }
}
