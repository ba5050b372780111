package dev.grapevine.devnet.nodes;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.grapevine.chaincode.definition.ChaincodeParameters;
import dev.grapevine.devnet.contract.ContractSpec;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryApprovedChaincodeDefinitionArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryApprovedChaincodeDefinitionResult;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionResult;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryInstalledChaincodeArgs;

/** Installs, approves and commits a definition for all members of one channel. It skips the steps that an earlier run has done. */
record ChannelDeployment(Nodes nodes, ChannelId channel, ContractSpec.Definition definition) {
    void run() throws IOException {
        List<Administrator> administrators = new ArrayList<>();
        for (DevPeer peer : nodes.members(channel)) {
            administrators.add(new Administrator(peer));
        }
        QueryChaincodeDefinitionResult committed = QueryChaincodeDefinitionResult.parseFrom(administrators
                .get(0)
                .query(
                        channel.name(),
                        "QueryChaincodeDefinition",
                        QueryChaincodeDefinitionArgs.newBuilder()
                                .setName(definition.name())
                                .build())
                .orElse(ByteString.EMPTY));
        try {
            deploy(administrators, committed);
        } catch (InterruptedIOException stopped) {
            throw stopped;
        } catch (IOException e) {
            throw new IOException(
                    e.getMessage() + "; " + definition.name() + " cannot be deployed in " + channel
                            + (committed.getSequence() == 0
                                    ? ""
                                    : ", unless you undo the change or delete the ledgers with --reset"),
                    e);
        }
    }

    private void deploy(List<Administrator> administrators, QueryChaincodeDefinitionResult committed)
            throws IOException {
        boolean inForce = hasParameters(committed);
        ApproveChaincodeDefinitionForMyOrgArgs approval = definition.approval().toBuilder()
                .setSequence(committed.getSequence() + (inForce ? 0 : 1))
                .build();
        List<Envelope> approvals = new ArrayList<>();
        for (Administrator administrator : administrators) {
            if (!isInstalled(administrator)) {
                administrator.install(definition.packageFile());
            }
        }
        for (Administrator administrator : administrators) {
            if (administrator.peer().self().number() == 0 && !hasApproved(administrator, approval)) {
                // An approval is private data, which each peer that endorses it has at once.
                List<DevPeer> own = nodes.members(channel).stream()
                        .filter(peer ->
                                peer.organisation().equals(administrator.peer().organisation()))
                        .toList();
                approvals.add(administrator.transaction(channel, "ApproveChaincodeDefinitionForMyOrg", approval, own));
            }
        }
        nodes.commit(channel, approvals);
        if (!inForce) {
            // The arguments of a commit are those of an approval without the package.
            nodes.commit(
                    channel,
                    List.of(administrators
                            .get(0)
                            .transaction(
                                    channel,
                                    "CommitChaincodeDefinition",
                                    approval.toBuilder().clearSource().build(),
                                    nodes.members(channel))));
        }
        // A peer that a later start has added must first pull its organisation's approval.
        for (Administrator administrator : administrators) {
            DevPeer peer = administrator.peer();
            Outcomes.await(
                    () -> peer.in(channel).stream()
                            .anyMatch(runs -> runs.getName().equals(definition.name())),
                    peer.self() + " to offer " + definition.name());
        }
    }

    /** Returns whether the result of a query has the wanted version, policy and collections. */
    private boolean hasParameters(Message result) {
        return ChaincodeParameters.of(definition.approval())
                .fill(result.toBuilder())
                .build()
                .equals(result);
    }

    private boolean isInstalled(Administrator administrator) throws IOException {
        return administrator
                .query(
                        "",
                        "QueryInstalledChaincode",
                        QueryInstalledChaincodeArgs.newBuilder()
                                .setPackageId(definition.packageId())
                                .build())
                .isPresent();
    }

    private boolean hasApproved(Administrator administrator, ApproveChaincodeDefinitionForMyOrgArgs approval)
            throws IOException {
        QueryApprovedChaincodeDefinitionArgs query = QueryApprovedChaincodeDefinitionArgs.newBuilder()
                .setName(approval.getName())
                .setSequence(approval.getSequence())
                .build();
        QueryApprovedChaincodeDefinitionResult approved = QueryApprovedChaincodeDefinitionResult.parseFrom(administrator
                .query(channel.name(), "QueryApprovedChaincodeDefinition", query)
                .orElse(ByteString.EMPTY));
        return hasParameters(approved) && approved.getSource().equals(approval.getSource());
    }
}
