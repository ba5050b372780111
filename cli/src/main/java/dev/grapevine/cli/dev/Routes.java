package dev.grapevine.cli.dev;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.io.Resources;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.node.operations.Reply;
import dev.grapevine.replication.page.PageFiles;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The routes of the web page. Only a POST request changes the network or runs a contract. */
final class Routes {
    private static final Reply UNKNOWN = Reply.json(404, "error", "there is no such route for this method");
    private static final Reply NO_TRANSACTION = Reply.json(404, "error", "no block has this transaction");

    private static final Pattern FILE = Pattern.compile("/[a-z-]+\\.(js|css)");

    private final DevNetwork network;
    private final ProblemList problems;
    private final FunctionCatalogue functions;
    private final Workbench workbench;

    /** Creates the routes, which print a line to {@code output} for each change. */
    Routes(DevNetwork network, Consumer<String> output) {
        this.network = network;
        this.problems = new ProblemList(network);
        this.functions = new FunctionCatalogue(network);
        this.workbench = new Workbench(network, problems, output);
    }

    Reply read(String path, Map<String, String> parameters) throws IOException {
        PageQuery query = new PageQuery(network, parameters);
        return switch (path) {
            case "/" -> resource("ledger.html", "text/html");
            case "/theme.css" -> new Reply(200, "text/css", PageFiles.theme());
            case "/network" -> json(new ChannelsView(network).json());
            case "/blocks" -> json(new ChainViews(query).blocks());
            case "/transaction" ->
                new ChainViews(query).transaction().map(Routes::json).orElse(NO_TRANSACTION);
            case "/history" -> json(new ChainViews(query).history());
            case "/state" -> json(new StateViews(query).state());
            case "/query" -> json(new StateViews(query).richQuery());
            case "/problems" -> json(problems.json());
            case "/status" -> json(workbench.status());
            default ->
                FILE.matcher(path).matches()
                        ? resource(path.substring(1), path.endsWith(".js") ? "text/javascript" : "text/css")
                        : UNKNOWN;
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
            case "/evaluate" -> json(workbench.evaluate(request));
            case "/commands" -> json(new PageCall(network, request).commands());
            case "/functions" -> json(functions.list(request));
            case "/clear" -> json(problems.clear());
            default -> UNKNOWN;
        };
    }

    private static Reply json(ObjectNode body) {
        return Reply.json(200, body.toString());
    }

    private static Reply resource(String name, String type) throws IOException {
        URL file = Routes.class.getResource(name);
        return file == null ? UNKNOWN : new Reply(200, type, Resources.toString(file, StandardCharsets.UTF_8));
    }
}
