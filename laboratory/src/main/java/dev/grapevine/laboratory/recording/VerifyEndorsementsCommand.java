package dev.grapevine.laboratory.recording;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.chaincode.conversation.Protocol;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.Laboratory;
import dev.grapevine.cli.ledger.BlockFiles;
import dev.grapevine.proto.ChannelId;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Plays what real peers have endorsed to this peer's classes. */
@Command(
        name = "endorsements",
        description = {
            Laboratory.ENDORSEMENTS,
            "It prints one line per proposal, with the first difference if there is one. The exit"
                    + " code is 1 if any proposal differs."
        },
        mixinStandardHelpOptions = true)
public final class VerifyEndorsementsCommand implements Callable<Integer> {
    private enum Release {
        V3("v3.1.5", Protocol.V3),
        V2("v2.5.16", Protocol.V2_5);

        private final String text;
        private final Protocol protocol;

        Release(String text, Protocol protocol) {
            this.text = text;
            this.protocol = protocol;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "RECORDING", description = "A directory with cases.zip and the blocks of its channels.")
    private Path folder = Path.of("");

    @Option(
            names = "--release",
            paramLabel = "v3.1.5|v2.5.16",
            description = "Compare only with the recording of this release; by default with both.")
    private @Nullable Release release;

    @Option(names = "--json", description = "Print a line of JSON for each proposal: n, ok, difference.")
    private boolean json;

    private int proposals;
    private int differences;

    @Override
    public Integer call() {
        for (Release each : release == null ? List.of(Release.values()) : List.of(release)) {
            play(each);
        }
        return differences == 0 ? 0 : 1;
    }

    private void play(Release each) {
        proposals = 0;
        int before = differences;
        try (Recording recording = new Recording(folder);
                BlockFiles lab = new BlockFiles(recording.blocks("blocks.zip"));
                BlockFiles other = new BlockFiles(recording.blocks("blocks-other.zip"));
                RecordedChannel labChannel = new RecordedChannel(new ChannelId("lab"), lab, recording);
                RecordedChannel otherChannel = new RecordedChannel(new ChannelId("other"), other, recording)) {
            labChannel.advance(1);
            otherChannel.advance(1);
            RecordedPeer peer = new RecordedPeer(
                    new TreeMap<>(Map.of("lab", labChannel, "other", otherChannel)),
                    each.protocol,
                    recording.settings().totalQueryLimit(),
                    new RecordedConversation(each.protocol, recording.registered(each.text)));
            recording.lines(each + ".jsonl", line -> compare(peer, line));
        }
        if (!json) {
            spec.commandLine()
                    .getOut()
                    .println(each + ": " + proposals + " proposals, " + (differences - before) + " differences");
        }
    }

    private void compare(RecordedPeer peer, JsonNode line) {
        peer.advance(line.path("height"));
        if (line.path("chaincode").asText().equals("lscc")) {
            return; // Gone since v3, and not here either.
        }
        if (line.path("name").asText().equals("validation parameter: not a policy")) {
            return; // Refused since v3.1.6, and here too.
        }
        proposals++;
        ObjectNode result = Json.object().put("n", line.path("n").asInt());
        try {
            peer.play(line);
            result.put("ok", true);
        } catch (Difference difference) {
            differences++;
            result.put("ok", false).put("difference", difference.getMessage());
            if (!json) {
                spec.commandLine()
                        .getOut()
                        .println(line.path("n").asText() + " "
                                + line.path("kind").asText() + ", "
                                + line.path("name").asText() + ": " + difference.getMessage());
            }
        }
        if (json) {
            spec.commandLine().getOut().println(Json.line(result));
        }
    }
}
