package dev.grapevine.cli.reads;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.grapevine.cli.reads.Outcome.Refusal;
import dev.grapevine.devnet.runner.PeerSpec;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.util.List;

/** The status page, which shows the newest blocks and omits those that the peer cannot read. */
final class PageReads {
    private PageReads() {}

    static List<Read> all(Scene scene) {
        Scene.Span span = Iterables.getLast(scene.spans());
        return List.of(Read.stream("route /network", span.name(), span.needs(), (node, answer) -> {
            JsonNode page = page(node);
            List<JsonNode> blocks =
                    ImmutableList.copyOf(page.required("channels").required(0).required("blocks"));
            for (long number = span.first(); number <= span.last(); number++) {
                JsonNode block = find(blocks, number);
                answer.accept(
                        block.required("transactions") + " " + block.required("hash") + block.required("commit_hash"));
            }
        }));
    }

    private static JsonNode find(List<JsonNode> blocks, long number) throws Refusal {
        return blocks.stream()
                .filter(block -> block.required("number").asLong() == number)
                .findFirst()
                .orElseThrow(() -> new Refusal("the page omits block " + number));
    }

    private static JsonNode page(Node node) throws IOException {
        URLConnection request = URI.create("http://" + PeerSpec.LOOPBACK + ":"
                        + node.operations.address().getPort() + "/network")
                .toURL()
                .openConnection(Proxy.NO_PROXY);
        request.setReadTimeout(Math.toIntExact(Outcome.DEADLINE.toMillis()));
        try (InputStream body = request.getInputStream()) {
            return new ObjectMapper().readTree(body);
        }
    }
}
