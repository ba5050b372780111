package dev.grapevine.interop.update;

import static dev.grapevine.crypto.generate.ConfigEdits.all;
import static dev.grapevine.crypto.generate.ConfigEdits.in;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.deploy.PolicyText;
import dev.grapevine.cli.client.BlockClient;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.generate.ConfigChange;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.crypto.generate.SignedEnvelope;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.interop.lab.RawBroadcast;
import dev.grapevine.interop.update.Cast.Actor;
import dev.grapevine.ledger.Policies;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.DefinedChaincode;
import dev.grapevine.ledger.compose.DefinitionChanges;
import dev.grapevine.node.Await;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.BatchTimeout;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.CollectionPolicyConfig;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** A channel of the real orderer, with or without the Go peer. It finds out what works by trying it. */
final class RealChannel {
    private static final Map<String, String> CHAINCODES = Map.of(
            "majority", "/Channel/Application/Endorsement",
            "both", "AND('Org1MSP.peer', 'SellerMSP.peer')",
            "either", "OR('SellerMSP.member', 'CarrierMSP.peer')",
            "private", "OR('Org1MSP.peer')");

    private final Cast cast;
    private final ChannelId id;
    private final boolean hasPeer;
    private final ConfigGroup usual;
    private Block configBlock;
    private int keys;

    RealChannel(Cast cast, String name, boolean hasPeer) throws IOException {
        this.cast = cast;
        this.id = new ChannelId(name);
        this.hasPeer = hasPeer;
        Block genesis = Block.parseFrom(Files.readAllBytes(cast.network.addChannel(name)));
        configBlock = genesis;
        UnaryOperator<ConfigGroup> quick = ConfigEdits.value(
                "BatchTimeout",
                BatchTimeout.parser(),
                old -> old.toBuilder().setTimeout("30ms").build());
        usual = all(List.of(
                        ConfigEdits.without("Org2"), cast.seller.joins(), cast.carrier.joins(), in("Orderer", quick)))
                .apply(config().message().getChannelGroup());
        List<SigningIdentity> founders = new ArrayList<>(cast.admins);
        founders.add(cast.network.peer0OfOrg2().organisation().admin());
        Envelope first = change(group -> usual).signedBy(founders);
        Await.until("the orderer serves " + name, () -> broadcast(first).getStatus() == Status.SUCCESS);
        awaitConfigBlock();
        if (hasPeer) {
            new PeerClient(cast.observer.peer()).join(genesis.toByteString());
            Map<String, Envelope> definitions = new TreeMap<>();
            CHAINCODES.forEach((chaincode, policy) -> definitions.put(chaincode, definition(chaincode, policy)));
            assertThat(valid(definitions)).isEqualTo(CHAINCODES.keySet());
        }
    }

    private Envelope definition(String chaincode, String policy) {
        CollectionConfigPackage collections = !chaincode.equals("private")
                ? CollectionConfigPackage.getDefaultInstance()
                : Policies.collections(Policies.collection("secrets")
                        .setMemberOrgsPolicy(
                                CollectionPolicyConfig.newBuilder().setSignaturePolicy(Policies.memberOf("Org1MSP")))
                        .setEndorsementPolicy(PolicyText.endorsement("OR('CarrierMSP.peer')")));
        return chaincode(DefinitionChanges.LIFECYCLE)
                .transaction(DefinitionChanges.define(
                        chaincode, 1, PolicyText.endorsement(policy).toByteString(), collections));
    }

    private DefinedChaincode chaincode(String name) {
        return new DefinedChaincode(id, name, cast.observer.identity(), cast.endorsers);
    }

    boolean hasPeer() {
        return hasPeer;
    }

    Block configBlock() {
        return configBlock;
    }

    private ChannelConfig config() {
        return ChannelConfig.ofBlock(configBlock, SignatureProvider.bouncyCastle())
                .value();
    }

    ConfigChange change(UnaryOperator<ConfigGroup> edit) {
        ChannelConfig config = config();
        return ConfigChange.between(config, edit.apply(config.message().getChannelGroup()));
    }

    /** Returns to the first configuration, with or without the carrier. The result is false if the channel does not allow that. */
    boolean restore(boolean hasCarrier) {
        if (!isReadable()) {
            return false;
        }
        ConfigGroup wanted = hasCarrier ? usual : ConfigEdits.without("Carrier").apply(usual);
        BroadcastResponse response = update(change(group -> wanted).signedBy(cast.admins));
        return response.getStatus() == Status.SUCCESS || response.getInfo().contains("update would have no effect");
    }

    /** Submits an update, and waits until it is in force if the orderer accepts it. */
    BroadcastResponse update(Envelope update) {
        BroadcastResponse response = broadcast(update);
        if (response.getStatus() == Status.SUCCESS) {
            awaitConfigBlock();
        }
        return response;
    }

    private BroadcastResponse broadcast(Envelope envelope) {
        return RawBroadcast.submit(cast.observer.orderer().channel(), envelope.toByteString());
    }

    private void awaitConfigBlock() {
        long before = configBlock.getHeader().getNumber();
        Await.until("the orderer has a new configuration", () -> {
            for (Actor reader : List.of(cast.observer, cast.ordererAdmin)) {
                if (succeeds(() ->
                        configBlock = BlockClient.ofOrderer(reader.orderer()).configuration(id.name()))) {
                    break;
                }
            }
            return configBlock.getHeader().getNumber() > before;
        });
        if (hasPeer && before > 0) {
            Await.until(
                    "the peer has the new configuration",
                    () -> height() > configBlock.getHeader().getNumber());
        }
    }

    private long height() {
        return new PeerClient(cast.observer.peer()).info(id.name()).getHeight();
    }

    /** Returns what an identity may do, in the command's words. */
    Set<String> rights(Actor actor) {
        Set<String> rights = new TreeSet<>();
        if (succeeds(() -> BlockClient.ofOrderer(actor.orderer()).block(id.name(), 0))) {
            rights.add("read_orderers");
        }
        if (hasPeer && succeeds(() -> new PeerClient(actor.peer()).info(id.name()))) {
            rights.add("read_peers");
        }
        // The orderer checks the sender first, and then refuses an update without content. So no block is written.
        BroadcastResponse empty =
                broadcast(SignedEnvelope.of(id, HeaderType.CONFIG_UPDATE, ByteString.EMPTY, actor.identity()));
        if (empty.getStatus() != Status.FORBIDDEN) {
            assertThat(empty.getInfo()).contains("error applying config update");
            rights.add("write");
        }
        return rights;
    }

    /** Returns the chaincodes for which the Go peer accepts a transaction that all peers have endorsed. */
    Set<String> workingChaincodes() {
        Map<String, Envelope> transactions = new TreeMap<>();
        for (String name : CHAINCODES.keySet()) {
            String key = "key" + keys++;
            ChaincodeChanges changes = ChaincodeChanges.of(name).write(key, "value");
            transactions.put(
                    name,
                    chaincode(name)
                            .transaction(
                                    name.equals("private") ? changes.writePrivate("secrets", key, "value") : changes));
        }
        return valid(transactions);
    }

    private Set<String> valid(Map<String, Envelope> transactions) {
        long next = height();
        Map<ByteString, String> open = new HashMap<>();
        transactions.forEach((name, transaction) -> {
            assertThat(broadcast(transaction).getStatus()).isEqualTo(Status.SUCCESS);
            open.put(transaction.toByteString(), name);
        });
        Set<String> valid = new TreeSet<>();
        while (!open.isEmpty()) {
            long number = next++;
            Await.until("the peer has block " + number, () -> height() > number);
            Block block = new PeerClient(cast.observer.peer()).block(id.name(), number);
            ByteString codes = block.getMetadata().getMetadata(BlockMetadataIndex.TRANSACTIONS_FILTER_VALUE);
            for (int index = 0; index < codes.size(); index++) {
                String name = open.remove(block.getData().getData(index));
                if (name != null && codes.byteAt(index) == TxValidationCode.VALID_VALUE) {
                    valid.add(name);
                }
            }
        }
        return valid;
    }

    /** Whether Grapevine can read the configuration, which it cannot with an unknown capability. */
    boolean isReadable() {
        return ChannelConfig.ofBlock(configBlock, SignatureProvider.bouncyCastle())
                .isAccepted();
    }

    /** Tries an update of the channel's three main groups, which needs the mod_policy of each. */
    boolean isChangeable() {
        UnaryOperator<ConfigGroup> probe = ConfigEdits.policy("Probe", "Org1MSP", MSPRoleType.ADMIN);
        ConfigChange change = change(all(List.of(probe, in("Application", probe), in("Orderer", probe))));
        // In maintenance mode, only the orderers' organisation may submit.
        List<SigningIdentity> reordered = new ArrayList<>(cast.admins);
        reordered.add(0, reordered.remove(1));
        return update(change.signedBy(cast.admins)).getStatus() == Status.SUCCESS
                || update(change.signedBy(reordered)).getStatus() == Status.SUCCESS;
    }

    private static boolean succeeds(Runnable request) {
        try {
            request.run();
            return true;
        } catch (CommandFailure refused) {
            return false;
        }
    }
}
