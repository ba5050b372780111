package dev.grapevine.cli.dev;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.Json;
import dev.grapevine.cli.client.CallerOptions;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.DevUser;
import dev.grapevine.devnet.layout.Layout;
import java.util.ArrayList;
import java.util.List;

/** Calls a contract for the web page. The call goes through the gateway of the user's organisation, as an application's call would. */
record PageCall(DevNetwork network, PageRequest request) {
    PageCall {
        request.allowing(
                "channel",
                "organisation",
                "user",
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

    ObjectNode evaluate() {
        try (Connection connection = connect()) {
            return Json.object()
                    .put("result", PageText.value(new GatewayClient(connection, channel()).evaluate(call())));
        }
    }

    /** @param held whether the block is held back, so that the commit cannot be awaited */
    ObjectNode submit(boolean held) {
        try (Connection connection = connect()) {
            GatewayClient gateway = new GatewayClient(connection, channel());
            GatewayClient.Endorsed transaction = gateway.endorse(call(), request.texts("endorsers"));
            ObjectNode json = Json.object()
                    .put("transaction", transaction.id())
                    .put("result", PageText.value(transaction.result()));
            if (held) {
                gateway.submit(transaction);
                return json;
            }
            return json.put("block", gateway.commit(transaction));
        }
    }

    private GatewayClient.Call call() {
        List<String> words = new ArrayList<>(List.of(request.text("function")));
        words.addAll(request.texts("arguments"));
        GatewayClient.Call plain = GatewayClient.Call.of(request.text("chaincode"), words);
        return new GatewayClient.Call(
                plain.chaincode(),
                plain.input().toBuilder().setIsInit(request.flag("init")).build(),
                Maps.transformValues(request.textsByName("transient"), ByteString::copyFromUtf8));
    }

    private Connection connect() {
        Layout layout = network.layout();
        Organisation organisation = layout.organisation(request.text(
                "organisation", layout.members(layout.channel(channel())).get(0).name()));
        String name = request.text("user", Organisation.USER);
        DevUser user = network.user(name, organisation.name());
        return Connection.open(
                user.peerAddress(),
                CallerOptions.load(user.mspId(), organisation.user(name).msp(), SignatureProvider.fastest()),
                new TlsFiles(user.tlsCa(), null, null));
    }
}
