package dev.grapevine.cli.dev;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Preconditions;
import dev.grapevine.cli.Json;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.HeldBlock;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Changes a development network for the web page and for {@code grapevine workbench}. All methods are thread-safe. */
final class Workbench {
    static final String DEFAULT_STATE = "default";

    private final DevNetwork network;
    private final ProblemList problems;
    private final Consumer<String> output;
    private final Map<String, HeldBlock> held = new ConcurrentHashMap<>();

    /** A restored ledger can have its former height, so the page cannot tell from the heights that it must read again. */
    private final AtomicLong restorations = new AtomicLong();

    /** @param output receives a line for each change, because the terminal's transactions make no sense without them */
    Workbench(DevNetwork network, ProblemList problems, Consumer<String> output) {
        this.network = network;
        this.problems = problems;
        this.output = output;
    }

    ObjectNode status() throws IOException {
        ObjectNode json = Json.object().put("restorations", restorations.get());
        network.namedStates().names().forEach(json.putArray("saved")::add);
        held.keySet().stream().filter(this::isHeld).sorted().forEach(json.putArray("held")::add);
        return json;
    }

    synchronized ObjectNode save(PageRequest request) throws IOException {
        network.namedStates().save(state(request));
        return done("The ledgers are saved as " + state(request) + ".");
    }

    synchronized ObjectNode restore(PageRequest request) throws IOException {
        try {
            network.namedStates().restore(state(request));
            problems.clearCalls();
        } finally {
            restorations.incrementAndGet();
        }
        return done("The ledgers have returned to the state " + state(request) + ".");
    }

    synchronized ObjectNode delete(PageRequest request) throws IOException {
        network.namedStates().delete(state(request));
        return done("The saved state " + state(request) + " is deleted.");
    }

    synchronized ObjectNode hold(PageRequest request) throws IOException {
        String channel = channel(request);
        Preconditions.checkState(!isHeld(channel), "a block of channel %s is already held back", channel);
        held.put(channel, network.holdBlock(channel));
        return done("The next block of " + channel + " is held back until it is released.");
    }

    synchronized ObjectNode release(PageRequest request) throws IOException {
        String channel = channel(request);
        HeldBlock block = held.remove(channel);
        if (block == null || !block.isHeld()) {
            throw new IllegalStateException("no block of channel " + channel + " is held back");
        }
        block.close();
        return done("The held block of " + channel + " is released.");
    }

    ObjectNode submit(PageRequest request) throws IOException {
        PageCall call = new PageCall(network, request);
        return call.submit(isHeld(call.channel()));
    }

    private boolean isHeld(String channel) {
        HeldBlock block = held.get(channel);
        return block != null && block.isHeld();
    }

    private String channel(PageRequest request) {
        return network.layout()
                .channel(request.allowing("channel").text("channel", DevNetwork.CHANNEL))
                .name();
    }

    private static String state(PageRequest request) {
        return request.allowing("name").text("name", DEFAULT_STATE);
    }

    private ObjectNode done(String message) throws IOException {
        output.accept(message);
        return status().put("message", message);
    }
}
