package dev.grapevine.cli.cluster;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.ScopeOption;
import dev.grapevine.cli.console.DurationText;
import dev.grapevine.proto.admin.MemberQuestion;
import dev.grapevine.proto.admin.MemberUse;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Asks the programs of all members. */
@Command(
        name = "ask",
        description =
                "Send a request to the applications on all other members of the organisation or the network, and show each response. Only"
                        + " for administrators.",
        mixinStandardHelpOptions = true)
public final class AskCommand implements Callable<Integer> {
    @Mixin
    private ConnectionOptions node = new ConnectionOptions();

    @Mixin
    private ScopeOption scope = new ScopeOption();

    @Parameters(index = "0", paramLabel = "TOPIC", description = "The topic of the request.")
    private String topic = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "VALUE",
            defaultValue = "",
            description = "The text of the request.")
    private String value = "";

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "5s",
            description = "How long to wait for responses (${DEFAULT-VALUE}).")
    private Duration timeout;

    @Override
    public Integer call() {
        MemberQuestion.Builder question = MemberQuestion.newBuilder()
                .setTopic(topic)
                .setValue(ByteString.copyFromUtf8(value))
                .setTimeout(DurationText.millis(timeout));
        MemberAnswers.print(node, scope, MemberUse.newBuilder().setAsk(question), "there are no other members");
        return 0;
    }
}
