package dev.grapevine.cli.data;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.ScopeOption;
import dev.grapevine.cli.console.DurationText;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.KeyText;
import dev.grapevine.cli.console.ValueText;
import dev.grapevine.proto.admin.SharedMapUse;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reads and changes maps that nodes share without a ledger. */
@Command(
        name = "data",
        description =
                "Read and change shared maps, which nodes replicate without a ledger. Only for" + " administrators.",
        mixinStandardHelpOptions = true)
public final class DataCommand {
    private static final String KEY = "The key.";

    /** The map a command is about. */
    static final class MapArguments {
        @Mixin
        private ScopeOption scope = new ScopeOption();

        @Parameters(index = "0", paramLabel = "MAP", description = "The name of the map.")
        private String name = "";
    }

    @Command(
            name = "list",
            description = "Show all entries of a shared map. Only for administrators.",
            mixinStandardHelpOptions = true)
    void list(@Mixin ConnectionOptions node, @Mixin MapArguments map) {
        use(node, map, SharedMapUse.newBuilder());
    }

    @Command(
            name = "get",
            description = "Show a key of a shared map. Only for administrators.",
            mixinStandardHelpOptions = true)
    void get(
            @Mixin ConnectionOptions node,
            @Mixin MapArguments map,
            @Parameters(index = "1", paramLabel = "KEY", converter = KeyText.class, description = KEY) String key) {
        use(node, map, SharedMapUse.newBuilder().setKey(key));
    }

    @Command(
            name = "put",
            description = "Set a key of a shared map on all nodes that share it. Only for administrators.",
            mixinStandardHelpOptions = true)
    void put(
            @Mixin ConnectionOptions node,
            @Mixin MapArguments map,
            @Parameters(index = "1", paramLabel = "KEY", converter = KeyText.class, description = KEY) String key,
            @Parameters(index = "2", paramLabel = "VALUE", description = "The value, as text.") String value,
            @Option(
                            names = "--time-to-live",
                            paramLabel = "DURATION",
                            defaultValue = "0s",
                            description = "The value's TTL; the default, 0, means that it never expires.")
                    Duration timeToLive) {
        use(
                node,
                map,
                SharedMapUse.newBuilder()
                        .setKey(key)
                        .setValue(ByteString.copyFromUtf8(value))
                        .setTimeToLive(DurationText.millis(timeToLive)));
    }

    @Command(
            name = "delete",
            description = "Delete a key of a shared map. Only for administrators.",
            mixinStandardHelpOptions = true)
    void delete(
            @Mixin ConnectionOptions node,
            @Mixin MapArguments map,
            @Parameters(index = "1", paramLabel = "KEY", converter = KeyText.class, description = KEY) String key) {
        use(node, map, SharedMapUse.newBuilder().setKey(key).setRemove(true));
    }

    private static void use(ConnectionOptions node, MapArguments map, SharedMapUse.Builder wanted) {
        Map<String, ByteString> values =
                node.ask(connection -> new AdminClient(connection).useSharedMap(map.scope, wanted.setMap(map.name)));
        ObjectNode json = Json.object();
        json.putObject("values");
        new TreeMap<>(values)
                .forEach((key, value) -> json.withObjectProperty(ValueText.field("values", value))
                        .put(key, ValueText.of(value)));
        String text = new TreeMap<>(values)
                .entrySet().stream()
                        .map(each -> KeyText.of(each.getKey()) + "  " + ValueText.of(each.getValue()))
                        .collect(Collectors.joining(System.lineSeparator()));
        node.print(json, text.isEmpty() ? "no value" : text);
    }
}
