package dev.grapevine.cli.node;

import dev.grapevine.cli.console.Json;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.operations.Page;
import dev.grapevine.node.operations.Reply;
import dev.grapevine.peer.config.PeerConfiguration;
import java.util.concurrent.CompletableFuture;

/**
 * The findings of {@code grapevine doctor}, for programs. An examination takes seconds, which no request may keep the endpoint busy for:
 * a request begins an examination unless one is under way, and gets the last result.
 */
final class DoctorPage implements Page {
    private final PeerConfiguration configuration;
    private final NodeResources resources;
    private CompletableFuture<Void> examination = CompletableFuture.completedFuture(null);
    private volatile Reply last = Reply.json(202, "state", "the first check has started; ask again in a few seconds");

    DoctorPage(PeerConfiguration configuration, NodeResources resources) {
        this.configuration = configuration;
        this.resources = resources;
    }

    @Override
    public synchronized Reply answer(String method, byte[] body) {
        if (examination.isDone()) {
            examination = CompletableFuture.runAsync(
                    () -> last = Reply.json(
                            200, Json.line(DoctorCommand.json(DoctorCommand.examine(configuration, resources)))),
                    resources.control());
        }
        return last;
    }
}
