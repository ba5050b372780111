package dev.grapevine.cli.dev;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Preconditions;
import dev.grapevine.cli.console.Json;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.HeldBlock;
import java.io.IOException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;

/** Changes a development network for the web page and for {@code grapevine workbench}. All methods are thread-safe. */
final class Workbench {
    static final String DEFAULT_STATE = "default";

    private final DevNetwork network;
    private final ProblemList problems;
    private final Consumer<String> output;
    private final Map<String, HeldBlock> held = new ConcurrentHashMap<>();

    /** Calls share this lock. A restart of the nodes or a hold takes it alone, because it would fail a call whose transaction commits. */
    private final ReadWriteLock calls = new ReentrantReadWriteLock(/* fair= */ true);

    /** Changes whenever the ledgers may have lost blocks, which the page cannot tell from their heights: at a start and at a restore. */
    private volatile UUID generation = UUID.randomUUID();

    private interface Step {
        ObjectNode run() throws IOException;
    }

    /** @param output receives a line for each change, because the terminal's transactions make no sense without them */
    Workbench(DevNetwork network, ProblemList problems, Consumer<String> output) {
        this.network = network;
        this.problems = problems;
        this.output = output;
    }

    ObjectNode status() throws IOException {
        ObjectNode json = Json.object().put("generation", generation.toString());
        network.namedStates().names().forEach(json.putArray("saved")::add);
        held.keySet().stream().filter(this::isHeld).sorted().forEach(json.putArray("held")::add);
        return json;
    }

    ObjectNode save(PageRequest request) throws IOException {
        return betweenCalls(() -> {
            network.namedStates().save(state(request));
            return done("The ledgers are saved as " + state(request) + ".");
        });
    }

    ObjectNode restore(PageRequest request) throws IOException {
        return betweenCalls(() -> {
            try {
                network.namedStates().restore(state(request));
                problems.clearCalls();
            } finally {
                generation = UUID.randomUUID();
            }
            return done("The ledgers have returned to the state " + state(request) + ".");
        });
    }

    synchronized ObjectNode delete(PageRequest request) throws IOException {
        network.namedStates().delete(state(request));
        return done("The saved state " + state(request) + " is deleted.");
    }

    ObjectNode hold(PageRequest request) throws IOException {
        String channel = channel(request);
        return betweenCalls(() -> {
            Preconditions.checkState(!isHeld(channel), "a block of channel %s is already held back", channel);
            held.put(channel, network.holdBlock(channel));
            return done("The next block of " + channel + " is held back until it is released.");
        });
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
        return holding(calls.readLock(), () -> call.submit(isHeld(call.channel())));
    }

    ObjectNode evaluate(PageRequest request) throws IOException {
        return holding(calls.readLock(), new PageCall(network, request)::evaluate);
    }

    private ObjectNode betweenCalls(Step change) throws IOException {
        return holding(calls.writeLock(), () -> {
            synchronized (this) {
                return change.run();
            }
        });
    }

    private static ObjectNode holding(Lock lock, Step step) throws IOException {
        lock.lock();
        try {
            return step.run();
        } finally {
            lock.unlock();
        }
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
