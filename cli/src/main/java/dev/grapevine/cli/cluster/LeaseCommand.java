package dev.grapevine.cli.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.ScopeOption;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.DurationText;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.proto.admin.LeaseUse;
import dev.grapevine.proto.admin.MemberUse;
import dev.grapevine.proto.admin.MemberWord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Leases: what only one member may do at a time. */
@Command(
        name = "lease",
        description = "Use leases for work that only one member may do at a time. Only for administrators.",
        mixinStandardHelpOptions = true)
public final class LeaseCommand {
    /** As of a temporary failure in sysexits.h, so that callers can tell it from a failure of the command. */
    private static final int TAKEN = 75;

    private static final String NAME = "The name of the lease.";

    /** The lease that is wanted, and who decides about it. */
    static final class Wanted {
        @Parameters(index = "0", paramLabel = "NAME", description = NAME)
        private String name = "";

        @Option(
                names = "--voters",
                paramLabel = "MEMBER,...",
                split = ",",
                defaultValue = "${env:GRAPEVINE_VOTERS}",
                description =
                        "The names of the three or five voting members. Always give the same names (GRAPEVINE_VOTERS).")
        private List<String> voters = List.of();

        private LeaseUse.Builder to(LeaseUse.Action action, Duration duration) {
            if (voters.isEmpty()) {
                throw new WrongUsage("the voters are missing; give --voters (or GRAPEVINE_VOTERS)");
            }
            return LeaseUse.newBuilder()
                    .setAction(action)
                    .setName(name)
                    .addAllVoters(voters)
                    .setDuration(DurationText.millis(duration));
        }
    }

    /** How long the others wait if the node dies. */
    static final class Term {
        @Option(
                names = "--duration",
                paramLabel = "DURATION",
                defaultValue = "60s",
                description = "The lease duration: how long others must wait if the node dies (${DEFAULT-VALUE}; up to"
                        + " 1h).")
        private Duration duration;
    }

    @Command(
            name = "hold",
            description = {
                "Run a command while a node holds a lease. Only for administrators.",
                "The exit code is the command's, or 75 if another member holds the lease and nothing was" + " run.",
                "The lease is kept until the command and all processes that it started have exited. They"
                        + " are killed if the lease is lost.",
                "The command gets the fencing token in GRAPEVINE_LEASE_TOKEN."
            },
            mixinStandardHelpOptions = true)
    int hold(
            @Mixin ConnectionOptions node,
            @Mixin ScopeOption scope,
            @Mixin Wanted lease,
            @Mixin Term term,
            @Parameters(
                            index = "1..*",
                            arity = "1..*",
                            paramLabel = "COMMAND",
                            description = "The command and its arguments, after '--'.")
                    List<String> command) {
        return new LeasedCommand(
                        node,
                        scope,
                        lease.to(LeaseUse.Action.HOLD, term.duration).build(),
                        command)
                .run()
                .orElse(TAKEN);
    }

    @Command(
            name = "take",
            description = "Make a node take a lease and hold it until it is released or the node stops. Only for"
                    + " administrators. The exit code is 1 if another member holds it.",
            mixinStandardHelpOptions = true)
    void take(@Mixin ConnectionOptions node, @Mixin ScopeOption scope, @Mixin Wanted lease, @Mixin Term term) {
        MemberWord word =
                ask(node, scope, lease.to(LeaseUse.Action.TAKE, term.duration)).get(0);
        if (!word.getFault().isEmpty()) {
            throw new CommandFailure(refusal(word));
        }
        print(node, word);
    }

    @Command(
            name = "show",
            description = "Show a lease's holder and fencing token. Only for administrators. The exit code is 1 if"
                    + " nobody holds it.",
            mixinStandardHelpOptions = true)
    void show(@Mixin ConnectionOptions node, @Mixin ScopeOption scope, @Mixin Wanted lease) {
        List<MemberWord> words = ask(node, scope, lease.to(LeaseUse.Action.SHOW, Duration.ofSeconds(1)));
        if (words.isEmpty()) {
            throw new CommandFailure("nobody has the lease '" + lease.name + "'");
        }
        print(node, words.get(0));
    }

    @Command(
            name = "release",
            description =
                    "Make a node release a lease, regardless of which client took it. Only for" + " administrators.",
            mixinStandardHelpOptions = true)
    void release(
            @Mixin ConnectionOptions node,
            @Mixin ScopeOption scope,
            @Parameters(index = "0", paramLabel = "NAME", description = NAME) String name) {
        ask(
                node,
                scope,
                LeaseUse.newBuilder().setAction(LeaseUse.Action.RELEASE).setName(name));
        node.print(Json.object().put("released", true), "released");
    }

    private static List<MemberWord> ask(ConnectionOptions node, ScopeOption scope, LeaseUse.Builder wanted) {
        List<MemberWord> words = new ArrayList<>();
        MemberUse.Builder use = MemberUse.newBuilder().setLease(wanted);
        node.tell(connection -> new AdminClient(connection).useMembers(scope, use, words::add));
        return words;
    }

    /** Why a lease is not to be had, or lost. */
    static String refusal(MemberWord word) {
        return word.getMember().isEmpty() ? word.getFault() : holder(word);
    }

    private static String holder(MemberWord word) {
        return word.getMember() + " has it, with token " + word.getToken();
    }

    private static void print(ConnectionOptions node, MemberWord word) {
        ObjectNode json = Json.object().put("holder", word.getMember()).put("token", word.getToken());
        node.print(json, holder(word));
    }
}
