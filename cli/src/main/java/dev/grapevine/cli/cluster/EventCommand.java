package dev.grapevine.cli.cluster;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.ScopeOption;
import dev.grapevine.cli.console.DurationText;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.ValueText;
import dev.grapevine.proto.admin.MemberEvent;
import dev.grapevine.proto.admin.MemberUse;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Events among all members. */
@Command(
        name = "event",
        description = "Publish events to all members, and watch them. Only for administrators.",
        mixinStandardHelpOptions = true)
public final class EventCommand {
    private static final String NAME = "The topic of the events.";

    @Command(
            name = "publish",
            description =
                    "Publish an event to all members of the organisation or the network. Only for administrators.",
            mixinStandardHelpOptions = true)
    void publish(
            @Mixin ConnectionOptions node,
            @Mixin ScopeOption scope,
            @Parameters(index = "0", paramLabel = "NAME", description = NAME) String name,
            @Parameters(index = "1", paramLabel = "VALUE", description = "The text of the event.") String value,
            @Option(
                            names = "--time-to-live",
                            paramLabel = "DURATION",
                            defaultValue = "60s",
                            description = "The event's TTL: members that reconnect within this time still get it"
                                    + " (${DEFAULT-VALUE}).")
                    Duration timeToLive) {
        MemberEvent.Builder event = MemberEvent.newBuilder()
                .setName(name)
                .setValue(ByteString.copyFromUtf8(value))
                .setTimeToLive(DurationText.millis(timeToLive));
        node.tell(connection -> new AdminClient(connection)
                .useMembers(scope, MemberUse.newBuilder().setPublish(event), word -> {}));
        node.print(Json.object().put("published", true), "published");
    }

    @Command(
            name = "watch",
            description = "Print events as they arrive, until interrupted. Only for administrators.",
            mixinStandardHelpOptions = true)
    void watch(
            @Mixin ConnectionOptions node,
            @Mixin ScopeOption scope,
            @Parameters(index = "0", paramLabel = "NAME", description = NAME) String name) {
        try (var connection = node.open(node.address())) {
            new AdminClient(connection).useMembers(scope, MemberUse.newBuilder().setWatch(name), word -> {
                node.print(ValueText.put(Json.object(), "event", word.getValue()), ValueText.of(word.getValue()));
            });
        }
    }
}
