package dev.grapevine.cli.node;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Names the replacements for the client commands of Fabric's {@code peer}. They arrive here only if {@code bin/peer} has no Go program for them. */
final class ClientCommands {
    private static final List<String> GROUPS = List.of("channel", "chaincode", "lifecycle", "snapshot");

    /** The {@code grapevine} command for each of Fabric's commands that has one. */
    static final Map<String, String> EQUIVALENTS = Map.ofEntries(
            entry("channel join", "channel join"),
            entry("channel joinbysnapshot", "channel join"),
            entry("channel list", "channel list"),
            entry("channel getinfo", "channel info"),
            entry("channel fetch", "channel fetch"),
            entry("chaincode invoke", "chaincode invoke"),
            entry("chaincode query", "chaincode query"),
            entry("lifecycle chaincode package", "chaincode deploy"),
            entry("lifecycle chaincode install", "chaincode deploy"),
            entry("lifecycle chaincode approveformyorg", "chaincode deploy"),
            entry("lifecycle chaincode commit", "chaincode deploy"),
            entry("lifecycle chaincode queryinstalled", "chaincode list"),
            entry("lifecycle chaincode queryapproved", "chaincode list"),
            entry("lifecycle chaincode querycommitted", "chaincode list"),
            entry("snapshot submitrequest", "snapshot request"),
            entry("snapshot cancelrequest", "snapshot cancel"),
            entry("snapshot listpending", "snapshot list"));

    private ClientCommands() {}

    /** Returns what to run instead; empty if the words are no client command. */
    static Optional<String> advice(List<String> arguments) {
        int first = 0;
        while (first < arguments.size() && arguments.get(first).startsWith("-")) {
            // Before the command, Fabric takes the word after any --name or -x for its value.
            first += arguments.get(first).matches("--[^=]+|-[^-]") ? 2 : 1;
        }
        List<String> words = arguments.stream().skip(first).toList();
        if (words.isEmpty() || !GROUPS.contains(words.get(0))) {
            return Optional.empty();
        }
        int length = Math.min(words.size(), words.get(0).equals("lifecycle") ? 3 : 2);
        String equivalent = EQUIVALENTS.get(String.join(" ", words.subList(0, length)));
        return Optional.of("'peer " + words.get(0) + "' is a client command, which Grapevine's peer program does not"
                + " contain. Set GRAPEVINE_GO_PEER to the path of Fabric's peer program, which then runs it"
                + (equivalent == null ? ", or see 'grapevine --help'" : ", or use 'grapevine " + equivalent + "'"));
    }
}
