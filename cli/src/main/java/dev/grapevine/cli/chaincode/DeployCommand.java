package dev.grapevine.cli.chaincode;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.cli.Json;
import dev.grapevine.cli.channel.ChannelOption;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.LifecycleClient;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Brings a chaincode that runs as a service into force: packs, installs, approves and commits, as far as that is still to be done. */
@Command(
        name = "deploy",
        description = {
            "Have a chaincode that runs as a service take effect in a channel: pack its address, install that on the"
                    + " peer, approve the definition for the caller's organisation, and commit it once enough have"
                    + " approved.",
            "Each organisation runs this command; run again, it does only what is left. A changed definition becomes"
                    + " the next one. Only for administrators of the peer's organisation."
        },
        mixinStandardHelpOptions = true)
final class DeployCommand implements Runnable {
    @Mixin
    private ConnectionOptions node = new ConnectionOptions();

    @Mixin
    private ChannelOption channel = new ChannelOption();

    @Mixin
    private DefinitionOptions definition = new DefinitionOptions();

    @Mixin
    private ServiceOptions service = new ServiceOptions();

    @Option(
            names = "--install-on",
            paramLabel = "HOST:PORT",
            split = ",",
            description = "Further peers of the organisation that are to run the chaincode.")
    private List<String> others = new ArrayList<>();

    @Override
    public void run() {
        ByteString file = ServicePackage.of(definition.label(), service.connection());
        PackageId id = PackageId.of(definition.label(), file);
        ApproveChaincodeDefinitionForMyOrgArgs.Builder wanted = definition.definition();
        wanted.getSourceBuilder().getLocalPackageBuilder().setPackageId(id.text());
        node.tell(connection -> {
            LifecycleClient lifecycle = new LifecycleClient(connection, channel.name());
            Deployment deployment = new Deployment(lifecycle, wanted);
            List<String> done = new ArrayList<>();
            if (installEverywhere(lifecycle, id, file)) {
                done.add("installed");
            }
            if (deployment.approve()) {
                done.add("approved");
            }
            List<String> missing = deployment.isInForce() ? List.of() : deployment.commit();
            if (!deployment.isInForce() && missing.isEmpty()) {
                done.add("committed");
            }
            report(id, deployment.sequence(), done, missing);
        });
    }

    /** False if all peers had the package. */
    private boolean installEverywhere(LifecycleClient lifecycle, PackageId id, ByteString file) {
        boolean any = lifecycle.install(id.text(), file);
        for (String other : others) {
            try (Connection connection = node.open(other)) {
                any |= new LifecycleClient(connection, channel.name()).install(id.text(), file);
            }
        }
        return any;
    }

    private void report(PackageId id, long sequence, List<String> done, List<String> missing) {
        ObjectNode json = Json.object()
                .put("channel", channel.name())
                .put("chaincode", definition.name())
                .put("sequence", sequence)
                .put("package_id", id.text());
        done.forEach(json.putArray("done")::add);
        missing.forEach(json.putArray("waiting_for")::add);
        String waiting = missing.isEmpty()
                ? ""
                : "\nit takes effect when more organisations have approved. The administrators of "
                        + String.join(", ", missing) + " run:\n  grapevine chaincode deploy -c " + channel.name() + " "
                        + definition.text() + " --address HOST:PORT";
        node.print(
                json,
                "chaincode " + definition.name() + " at sequence " + sequence + " in " + channel.name() + ": "
                        + (done.isEmpty() ? "nothing was left to do" : String.join(", ", done)) + waiting
                        + "\nstart the chaincode with the package id " + id);
    }
}
