package dev.grapevine.cli.ledger;

import dev.grapevine.cli.channel.ChannelOption;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.console.Json;
import dev.grapevine.proto.admin.MissingCollection;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Has a node ask for its missing private data now. */
@Command(
        name = "reconcile",
        description = {
            "Make a peer pull all its missing private data now, instead of waiting for the next" + " retry.",
            "Only for administrators of its organisation. The command does not wait for the"
                    + " responses; 'ledger missing' shows them."
        },
        mixinStandardHelpOptions = true)
final class ReconcileCommand implements Runnable {
    @Mixin
    private ConnectionOptions node;

    @Mixin
    private ChannelOption channel;

    @Override
    public void run() {
        long sets = node
                .ask(connection -> new AdminClient(connection).privateData(channel.name(), true, 0))
                .getCollectionsList()
                .stream()
                .mapToLong(MissingCollection::getSets)
                .sum();
        node.print(
                Json.object().put("channel", channel.name()).put("sets", sets),
                sets == 0
                        ? "no private data of " + channel.name() + " is missing"
                        : node.address() + " is pulling its missing private write sets: " + sets);
    }
}
