package dev.grapevine.cli.update;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.base.Printable;
import dev.grapevine.cli.console.Json;
import dev.grapevine.ledger.forecast.Forecast;
import dev.grapevine.ledger.forecast.Forecast.Aftermath;
import dev.grapevine.ledger.forecast.KnownMember;
import dev.grapevine.ledger.forecast.Roster;
import dev.grapevine.ledger.forecast.Signatures;
import dev.grapevine.proto.PkiId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Shows a forecast as text and as JSON. */
final class ForecastView {
    private ForecastView() {}

    static String text(Forecast forecast) {
        List<String> lines = new ArrayList<>();
        lines.add("Update of channel " + forecast.channel().config().channel() + ", whose configuration is in block "
                + forecast.channel().configBlock());
        section(lines, "Changes", changes(forecast));
        section(lines, "Signatures", signatures(forecast));
        section(lines, "Stops working as intended", forecast.outlook().intended());
        section(lines, "Harm", forecast.outlook().harms());
        section(lines, "Uncertain", forecast.outlook().doubts());
        section(lines, "Not checked", forecast.outlook().unchecked());
        lines.add("");
        forecast.isChangeable()
                .ifPresent(can -> lines.add(
                        can ? "The channel can still be changed afterwards." : "The channel is LOCKED afterwards:"));
        forecast.outlook().locks().forEach(lock -> lines.add("  " + lock));
        lines.add(forecast.result() + ": " + verdict(forecast));
        return String.join("\n", lines);
    }

    private static String verdict(Forecast forecast) {
        String accepted = "the orderers accept this update"
                + (forecast.signatures().missing().isEmpty() ? "" : " once it is signed");
        return switch (forecast.result()) {
            case INVALID ->
                "the orderers refuse this update: "
                        + Printable.of(forecast.aftermath().rejection().detail());
            case HARMFUL -> accepted + ", but it does harm.";
            case UNCERTAIN ->
                forecast.aftermath().isAccepted()
                        ? "no harm was found, but no rule vouches for the parts under 'Uncertain'."
                        : "the configuration is older than the update expects; give the orderers' newest with --config-block.";
            case OK -> accepted + ", and a rule has vouched for each change.";
        };
    }

    private static List<String> changes(Forecast forecast) {
        List<String> lines = new ArrayList<>();
        String group = "";
        for (var change : forecast.changes()) {
            if (!change.group().equals(group)) {
                group = change.group();
                lines.add(group);
            }
            lines.add("  " + change.text());
        }
        return lines;
    }

    private static List<String> signatures(Forecast forecast) {
        List<String> lines = new ArrayList<>();
        for (Signatures.Present each : forecast.signatures().present()) {
            lines.add(Printable.of("signed by " + each.signer().name() + " of "
                    + each.signer().mspId()
                    + each.fault().map(why -> ", which does not count: " + why).orElse("")));
        }
        forecast.signatures()
                .missing()
                .forEach((policy, rest) -> lines.add(Printable.of(policy + " still needs " + rest)));
        if (forecast.signatures().missing().isEmpty() && forecast.aftermath().isAccepted()) {
            lines.add("no further signature is needed");
        }
        return lines;
    }

    private static void section(List<String> lines, String heading, List<String> entries) {
        if (!entries.isEmpty()) {
            lines.add("");
            lines.add(heading);
            entries.forEach(entry -> lines.add("  " + entry));
        }
    }

    static ObjectNode json(Forecast forecast) {
        ObjectNode json = Json.object()
                .put("channel", forecast.channel().config().channel().name())
                .put("config_block", forecast.channel().configBlock())
                .put("result", word(forecast.result()));
        ArrayNode changes = json.putArray("changes");
        forecast.changes()
                .forEach(change ->
                        changes.addObject().put("group", change.group()).put("text", change.text()));
        ArrayNode signatures = json.putArray("signatures");
        for (Signatures.Present each : forecast.signatures().present()) {
            ObjectNode entry =
                    add(signatures, each.signer()).put("counts", each.fault().isEmpty());
            each.fault().ifPresent(why -> entry.put("reason", why));
        }
        if (forecast.result() == Forecast.Result.INVALID) {
            return json.put("reason", forecast.aftermath().rejection().detail());
        }
        forecast.outlook().doubts().forEach(json.putArray("uncertain")::add);
        if (!forecast.aftermath().isAccepted()) {
            return json;
        }
        ArrayNode missing = json.putArray("missing_signatures");
        forecast.signatures()
                .missing()
                .forEach((policy, rest) ->
                        missing.addObject().put("policy", policy).put("needs", rest));
        forecast.outlook().intended().forEach(json.putArray("intended")::add);
        forecast.outlook().harms().forEach(json.putArray("harm")::add);
        forecast.outlook().unchecked().forEach(json.putArray("not_checked")::add);
        json.put("changeable", forecast.isChangeable().orElse(null));
        forecast.outlook().locks().forEach(json.putArray("locks")::add);
        addAftermath(json, forecast.aftermath().value());
        return json;
    }

    private static void addAftermath(ObjectNode json, Aftermath aftermath) {
        ArrayNode identities = json.putArray("identities");
        Roster roster = aftermath.roster();
        for (KnownMember member : roster.members()) {
            ObjectNode entry = add(identities, member)
                    .put(
                            "source",
                            word(
                                    member.source() == KnownMember.Source.BLOCK_SIGNER
                                            ? KnownMember.Source.ORDERER
                                            : member.source()));
            member.rights(roster.before()).stream()
                    .map(ForecastView::word)
                    .forEach(entry.putArray("rights_before")::add);
            member.rights(roster.after()).stream().map(ForecastView::word).forEach(entry.putArray("rights_after")::add);
        }
        ArrayNode chaincodes = json.putArray("chaincodes");
        aftermath
                .chaincodes()
                .forEach((name, obstacles) -> obstacles.forEach(chaincodes
                        .addObject()
                        .put("name", name)
                        .put("works", obstacles.isEmpty())
                        .putArray("obstacles")::add));
    }

    private static ObjectNode add(ArrayNode list, KnownMember member) {
        return list.addObject()
                .put("msp_id", member.mspId().name())
                .put("name", member.name())
                .put("pki_id", PkiId.of(member.identity()).hex());
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
