package dev.grapevine.cli.chaincode;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.deploy.Deployment;
import dev.grapevine.cli.channel.ChannelOption;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.LifecycleClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.WrongUsage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Brings a chaincode that runs as a service into force: packs, installs, approves and commits, as far as that is still to be done. */
@Command(
        name = "deploy",
        description = {
            "Deploy or update a chaincode that runs as a service.",
            "Each organisation runs this command. It installs a package with the chaincode's address, approves the"
                    + " definition, and commits the definition once enough organisations have approved. A repeated run"
                    + " skips the completed steps.",
            "For an update, give only the options that change. A changed definition gets the next sequence number.",
            "Only for administrators of the peer's organisation."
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

    @Mixin
    private IndexFiles indexes = new IndexFiles();

    @Option(
            names = "--install-on",
            paramLabel = "HOST:PORT",
            split = ",",
            description = "Further peers of the organisation on which to install the package.")
    private List<String> others = new ArrayList<>();

    @Option(
            names = "--save-package",
            paramLabel = "FILE",
            description = "Also write the package to this file, for peer.setup.chaincodes.")
    private @Nullable Path packageFile;

    @Mixin
    private StartOptions start = new StartOptions();

    @Spec
    private CommandSpec spec;

    private final List<String> done = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();
    private final ObjectNode json = Json.object();

    /** The package that the organisation is to approve. */
    private record Packed(String id, ByteString file, ServiceConnection connection, boolean isNew) {}

    @Override
    public void run() {
        start.check(spec.commandLine().getParseResult().originalArgs());
        node.tell(connection -> {
            LifecycleClient lifecycle = new LifecycleClient(connection, channel.name());
            Deployment deployment = new Deployment(
                    lifecycle,
                    definition.name(),
                    definition.isEmpty() ? Optional.empty() : Optional.of(definition::applyTo));
            DeploymentReview review = new DeploymentReview(lifecycle, deployment);
            changes.addAll(review.changes());
            Packed packed = pack(lifecycle, deployment);
            save(packed);
            review.warnings(packed.id()).forEach(this::warn);
            Optional<LocalChaincode> local = startUnlessRunning(packed, deployment, connection.mspId());
            try {
                List<String> missing = deploy(lifecycle, deployment, packed);
                boolean connected = missing.isEmpty()
                        && start.waits()
                        && start.awaitConnection(lifecycle, definition.name(), packed.id(), local);
                String text = outcome(deployment, packed, missing) + chaincode(packed, local, connected);
                node.print(json, text);
            } catch (RuntimeException failure) {
                local.ifPresent(LocalChaincode::stop);
                throw failure;
            }
        });
    }

    /** The package may contain a TLS key, so only the user can read the file. */
    private void save(Packed packed) {
        if (packageFile != null) {
            try {
                new DurableFile(packageFile.toAbsolutePath())
                        .replace(packed.file().toByteArray());
            } catch (IOException e) {
                throw new CommandFailure("cannot write", packageFile, e);
            }
        }
    }

    private void warn(String warning) {
        node.output().remark("grapevine: warning: " + warning);
    }

    /** Keeps the approved package unless an option changes the connection or the indexes. */
    private Packed pack(LifecycleClient lifecycle, Deployment deployment) {
        Optional<String> approved = deployment.approvedPackage();
        Optional<ByteString> installed = approved.flatMap(lifecycle::installedPackage);
        ServiceConnection before =
                installed.map(file -> ServiceConnection.in(file, this::warn)).orElse(ServiceConnection.NONE);
        if (service.isEmpty() && !indexes.isGiven() && installed.isPresent()) {
            return new Packed(approved.orElseThrow(), installed.get(), before, false);
        }
        ServiceConnection connection = service.applyTo(before);
        if (connection.address().isEmpty()) {
            if (!start.hasCommand()) {
                throw new WrongUsage("Missing option: '--address=HOST:PORT', or a command after '--'"
                        + approved.filter(id -> installed.isEmpty())
                                .map(id -> ". The approved package " + id + " is not installed on this peer.")
                                .orElse(""));
            }
            connection = connection.withAddress(LocalChaincode.freeAddress(node.address()));
        }
        String label = definition.name() + "_" + deployment.wanted().getVersion();
        SortedMap<String, ByteString> approvedIndexes =
                installed.map(old -> IndexFiles.in(old, this::warn)).orElseGet(TreeMap::new);
        SortedMap<String, ByteString> wantedIndexes = indexes.applyTo(approvedIndexes);
        ByteString file = ServicePackage.of(label, connection.json(), wantedIndexes);
        String id = PackageId.of(label, file).text();
        boolean isNew = !approved.equals(Optional.of(id));
        if (approved.isPresent() && isNew) {
            changes.addAll(Change.between(before.settings(), connection.settings()));
            changes.addAll(Change.between(IndexFiles.settings(approvedIndexes), IndexFiles.settings(wantedIndexes)));
        }
        return new Packed(id, file, connection, isNew);
    }

    /** A process that listens already would answer the peer in place of the new one. */
    private Optional<LocalChaincode> startUnlessRunning(Packed packed, Deployment deployment, String mspId) {
        String address = packed.connection().address();
        if (!start.hasCommand()) {
            return Optional.empty();
        } else if (!LocalChaincode.isListening(address)) {
            return Optional.of(start.start(packed.id(), mspId, packed.connection()));
        } else if (packed.isNew()
                || (deployment.committed().getSequence() > 0
                        && !deployment
                                .wanted()
                                .getVersion()
                                .equals(deployment.committed().getVersion()))) {
            throw new CommandFailure("another process listens at " + address + "; stop it, or give another --address");
        }
        warn("the command was not started, since the chaincode listens at " + address
                + " already. To run new code, stop that process and deploy again.");
        return Optional.empty();
    }

    /** Returns the organisations whose approval is still missing. */
    private List<String> deploy(LifecycleClient lifecycle, Deployment deployment, Packed packed) {
        boolean installed = lifecycle.install(packed.id(), packed.file());
        for (String other : others) {
            try (Connection connection = node.open(other)) {
                installed |= new LifecycleClient(connection, channel.name()).install(packed.id(), packed.file());
            }
        }
        if (installed) {
            done.add("installed");
        }
        if (deployment.approve(packed.id())) {
            done.add("approved");
        }
        List<String> missing = deployment.isInForce()
                ? List.of()
                : deployment.commit(new DeploymentReview(lifecycle, deployment)::suffice);
        if (!deployment.isInForce() && missing.isEmpty()) {
            done.add("committed");
        }
        return missing;
    }

    /** Adds what was done to the JSON report, and returns it as text. */
    private String outcome(Deployment deployment, Packed packed, List<String> missing) {
        long sequence = deployment.wanted().getSequence();
        json.put("channel", channel.name())
                .put("chaincode", definition.name())
                .put("sequence", sequence)
                .put("package_id", packed.id());
        done.forEach(json.putArray("done")::add);
        missing.forEach(json.putArray("waiting_for")::add);
        StringBuilder text = new StringBuilder("chaincode " + definition.name() + " at sequence " + sequence + " in "
                + channel.name() + ": " + (done.isEmpty() ? "nothing was left to do" : String.join(", ", done)));
        ArrayNode changed = json.putArray("changes");
        for (Change change : changes) {
            changed.addObject()
                    .put("setting", change.setting())
                    .put("from", change.from())
                    .put("to", change.to());
            text.append("\n  ").append(change);
        }
        if (!missing.isEmpty()) {
            text.append("\nit takes effect when more organisations have approved. The administrators of "
                    + String.join(", ", missing) + " run:\n  grapevine chaincode deploy -c " + channel.name() + " "
                    + definition.text(deployment.committed(), deployment.wanted()) + " --address HOST:PORT");
        }
        return text.toString();
    }

    /** Adds the state of the chaincode's process to the JSON report, and returns it as text. */
    private String chaincode(Packed packed, Optional<LocalChaincode> local, boolean connected) {
        StringBuilder text = new StringBuilder();
        local.ifPresent(started -> {
            List<Long> pids =
                    started.processes().stream().map(ProcessHandle::pid).toList();
            pids.forEach(json.put("log", started.log().toString()).putArray("pids")::add);
            text.append("\nthe chaincode runs at " + packed.connection().address() + " and writes to " + started.log()
                    + "; to stop it: kill");
            pids.forEach(pid -> text.append(' ').append(pid));
        });
        if (connected) {
            json.put("connected", true);
            return text + "\nthe peer is connected to " + packed.id();
        } else if (start.waits() && json.path("waiting_for").isEmpty()) {
            warn(node.address() + " does not report whether it is connected to the chaincode");
        }
        return text
                + (start.hasCommand() ? "\nits package id is " : "\nstart the chaincode with the package id ")
                + packed.id();
    }
}
