package dev.grapevine.cli.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.ScopeOption;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.ValueText;
import dev.grapevine.proto.admin.MemberUse;
import dev.grapevine.proto.admin.MemberWord;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Prints the answers of members, as text or as JSON. */
final class MemberAnswers {
    private MemberAnswers() {}

    /** Asks a node, and prints what it tells. */
    static void print(ConnectionOptions node, ScopeOption scope, MemberUse.Builder wanted, String nothing) {
        List<MemberWord> words = new ArrayList<>();
        node.tell(connection -> new AdminClient(connection).useMembers(scope, wanted, words::add));
        ObjectNode json = Json.object();
        ArrayNode members = json.putArray("members");
        for (MemberWord word : words) {
            ObjectNode member =
                    members.addObject().put("name", word.getMember()).put("address", word.getAddress());
            new TreeMap<>(word.getPropertiesMap()).forEach(member.putObject("properties")::put);
            if (wanted.hasAsk()) {
                member.put(
                        word.getFault().isEmpty() ? ValueText.field("answer", word.getValue()) : "fault",
                        word.getFault().isEmpty() ? ValueText.of(word.getValue()) : word.getFault());
            }
        }
        String text = words.stream()
                .map(word -> String.join(
                        "  ", word.getMember(), word.getAddress(), wanted.hasAsk() ? said(word) : properties(word)))
                .map(String::stripTrailing)
                .collect(Collectors.joining(System.lineSeparator()));
        node.print(json, text.isEmpty() ? nothing : text);
    }

    private static String said(MemberWord word) {
        return word.getFault().isEmpty() ? ValueText.of(word.getValue()) : "(" + word.getFault() + ")";
    }

    private static String properties(MemberWord word) {
        return new TreeMap<>(word.getPropertiesMap())
                .entrySet().stream()
                        .map(property -> property.getKey() + "=" + property.getValue())
                        .collect(Collectors.joining(" "));
    }
}
