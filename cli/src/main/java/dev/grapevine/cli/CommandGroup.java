package dev.grapevine.cli;

import dev.grapevine.cli.chaincode.ChaincodeCommand;
import dev.grapevine.cli.channel.ChannelCommand;
import dev.grapevine.cli.channel.PeersCommand;
import dev.grapevine.cli.channel.SubmitCommand;
import dev.grapevine.cli.cluster.AskCommand;
import dev.grapevine.cli.cluster.ClusterCommand;
import dev.grapevine.cli.cluster.EventCommand;
import dev.grapevine.cli.cluster.LeaseCommand;
import dev.grapevine.cli.console.Laboratory;
import dev.grapevine.cli.data.DataCommand;
import dev.grapevine.cli.demo.DemoCommand;
import dev.grapevine.cli.dev.DevCommand;
import dev.grapevine.cli.dev.WorkbenchCommand;
import dev.grapevine.cli.inspect.InspectCommand;
import dev.grapevine.cli.kubernetes.KubernetesCommand;
import dev.grapevine.cli.ledger.LedgerCommand;
import dev.grapevine.cli.ledger.SnapshotCommand;
import dev.grapevine.cli.material.CryptoCommand;
import dev.grapevine.cli.node.DoctorCommand;
import dev.grapevine.cli.node.NodeCommand;
import dev.grapevine.cli.node.OrdererCommand;
import dev.grapevine.cli.shadow.ShadowCommand;
import dev.grapevine.cli.verify.VerifyCommand;
import java.util.List;
import picocli.CommandLine.HelpCommand;

/** Lists all top-level commands, under the headings and in the order of the help. */
enum CommandGroup {
    PEER("Peer"),
    LEDGERS("Channels and ledgers"),
    CLUSTER("Cluster"),
    DEVELOPMENT("Development"),
    OTHER("Other");

    private final String heading;

    CommandGroup(String heading) {
        this.heading = heading;
    }

    String heading() {
        return heading;
    }

    List<Class<?>> commands() {
        return switch (this) {
            case PEER ->
                List.of(
                        NodeCommand.class,
                        ShadowCommand.class,
                        DoctorCommand.class,
                        PeersCommand.class,
                        KubernetesCommand.class);
            case LEDGERS ->
                List.of(
                        ChannelCommand.class,
                        ChaincodeCommand.class,
                        LedgerCommand.class,
                        SnapshotCommand.class,
                        InspectCommand.class,
                        VerifyCommand.class);
            case CLUSTER ->
                List.of(
                        ClusterCommand.class,
                        DataCommand.class,
                        EventCommand.class,
                        AskCommand.class,
                        LeaseCommand.class);
            case DEVELOPMENT ->
                List.of(
                        DevCommand.class,
                        WorkbenchCommand.class,
                        DemoCommand.class,
                        CryptoCommand.class,
                        OrdererCommand.class,
                        SubmitCommand.class,
                        Laboratory.Bench.class,
                        Laboratory.Simulate.class,
                        Laboratory.Sweep.class);
            case OTHER -> List.of(Grapevine.Version.class, Grapevine.Completion.class, HelpCommand.class);
        };
    }
}
