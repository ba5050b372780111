package dev.grapevine.devnet;

import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.devnet.contract.ContractSpec;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.devnet.layout.ShellVariables;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.api.Internal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Chooses the contract and the channel that the commands use without options. */
@Internal
public record CommandDefaults(Layout layout, List<ContractSpec> contracts) {
    /** Prefers a channel that the developer has added, because the application most likely uses that one. */
    public static Optional<ChannelId> usual(List<ChannelId> channels) {
        return channels.stream()
                .filter(channel -> !channel.name().equals(DevNetwork.CHANNEL))
                .findFirst()
                .or(() -> channels.stream().findFirst());
    }

    /** Returns the shell variables for an organisation's first contract and its channel, and for the web page. */
    Map<String, String> of(Organisation organisation, Optional<String> workbench) {
        Predicate<ChannelId> joined = channel -> layout.members(channel).contains(organisation);
        Optional<ContractSpec> contract = contracts.stream()
                .filter(each -> each.channelsIn(layout).stream().anyMatch(joined))
                .findFirst();
        List<ChannelId> channels = contract.map(each -> each.channelsIn(layout)).orElseGet(layout::channels);
        Map<String, String> defaults = new LinkedHashMap<>();
        usual(channels.stream().filter(joined).toList())
                .ifPresent(channel -> defaults.put(ShellVariables.CHANNEL, channel.name()));
        contract.ifPresent(each -> defaults.put(ShellVariables.CHAINCODE, each.name()));
        workbench.ifPresent(url -> defaults.put(ShellVariables.WORKBENCH, url));
        return defaults;
    }
}
