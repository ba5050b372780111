package dev.grapevine.cli.ledger;

import dev.grapevine.cli.Json;
import dev.grapevine.cli.channel.ChannelOption;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.proto.admin.MissingCollection;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Has a node ask for its missing private data now. */
@Command(
        name = "reconcile",
        description = {
            "Have a node ask other peers now for all private data that it lacks, instead of at each set's next attempt.",
            "Only for administrators of its organisation. It does not wait for the answers: 'ledger missing' shows them."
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
                        : node.address() + " asks for the sets that it lacks: " + sets);
    }
}
