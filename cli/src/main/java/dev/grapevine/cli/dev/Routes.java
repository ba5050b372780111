package dev.grapevine.cli.dev;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.io.Resources;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.node.operations.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** The routes of the web page. Only a POST request changes the network or runs a contract. */
record Routes(DevNetwork network, Workbench workbench) {
    private static final Reply UNKNOWN = Reply.json(404, "error", "there is no such route for this method");

    Reply read(String path, Map<String, String> parameters) throws IOException {
        LedgerViews views = new LedgerViews(network, parameters);
        return switch (path) {
            case "/" -> resource("ledger.html", "text/html");
            case "/page.js", "/ledger.js", "/workbench.js" -> resource(path.substring(1), "text/javascript");
            case "/network" -> json(views.channels());
            case "/blocks" -> json(views.blocks());
            case "/state" -> json(views.state());
            case "/query" -> json(views.richQuery());
            case "/history" -> json(views.history());
            case "/problems" -> json(views.problems());
            case "/status" -> json(workbench.status());
            default -> UNKNOWN;
        };
    }

    Reply change(String path, PageRequest request) throws IOException {
        return switch (path) {
            case "/save" -> json(workbench.save(request));
            case "/restore" -> json(workbench.restore(request));
            case "/delete" -> json(workbench.delete(request));
            case "/hold" -> json(workbench.hold(request));
            case "/release" -> json(workbench.release(request));
            case "/submit" -> json(workbench.submit(request));
            case "/evaluate" -> json(new PageCall(network, request).evaluate());
            default -> UNKNOWN;
        };
    }

    private static Reply json(ObjectNode body) {
        return Reply.json(200, body.toString());
    }

    private static Reply resource(String name, String type) throws IOException {
        return new Reply(
                200, type, Resources.toString(Resources.getResource(Routes.class, name), StandardCharsets.UTF_8));
    }
}
