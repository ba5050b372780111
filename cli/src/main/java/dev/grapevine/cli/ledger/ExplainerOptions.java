package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Parser;
import dev.grapevine.base.Printable;
import dev.grapevine.cli.channel.ChannelOption;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.ExplanationClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.user.PeerUser;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.migration.shadow.ShadowQuestions;
import dev.grapevine.proto.shadow.Question;
import dev.grapevine.proto.state.Conflicts;
import dev.grapevine.proto.state.TransactionExplanation;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The peer or shadow that explains a channel's transactions. */
final class ExplainerOptions {
    @Mixin
    private ConnectionOptions node = new ConnectionOptions();

    @Mixin
    private ChannelOption channel = new ChannelOption();

    @Option(
            names = "--shadow",
            paramLabel = "DIR",
            description = "Ask the shadow in this directory instead of a peer. It need not be running.")
    private @Nullable Path shadow;

    void print(JsonNode forPrograms, String forPeople) {
        node.print(forPrograms, forPeople);
    }

    TransactionExplanation explain(String transaction) {
        return shadow == null
                ? node.ask(connection -> new ExplanationClient(connection, channel.name()).explain(transaction))
                : ask(shadow, Question.newBuilder().setExplain(transaction), TransactionExplanation.parser());
    }

    Conflicts conflicts(long fromBlock, int limit) {
        return shadow == null
                ? node.ask(connection -> new ExplanationClient(connection, channel.name()).conflicts(fromBlock, limit))
                : ask(
                        shadow,
                        Question.newBuilder()
                                .setConflicts(Question.ConflictsQuery.newBuilder()
                                        .setFromBlock(fromBlock)
                                        .setLimit(limit)),
                        Conflicts.parser());
    }

    private <T> T ask(Path directory, Question.Builder question, Parser<T> answer) {
        PeerUser.toChange(directory).become();
        try {
            return answer.parseFrom(ShadowQuestions.ask(
                    directory, question.setChannel(channel.name()).build()));
        } catch (IOException | LedgerException e) {
            throw new CommandFailure(Printable.reason(e));
        }
    }
}
