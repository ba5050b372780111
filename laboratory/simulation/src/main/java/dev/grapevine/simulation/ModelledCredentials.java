package dev.grapevine.simulation;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.MessageCrypto;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.SharedVerdicts;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.discovery.AnchorPeer;
import dev.grapevine.gossipservice.replication.ChannelSettings;
import dev.grapevine.gossipservice.replication.ChannelTrust;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.state.deliver.OrderingNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.common.Block;

/** Identities and trust without the cost of signatures; what one node learns to distrust, all of them do. */
final class ModelledCredentials implements Credentials {
    private final Map<MspId, List<AnchorPeer>> organisations;
    private final SharedVerdicts verified = new SharedVerdicts();
    private final List<PkiId> revoked = new ArrayList<>();
    private final List<ModelledTrust> given = new ArrayList<>();

    /** @param organisations the channel's, with their anchor peers */
    ModelledCredentials(Map<MspId, List<AnchorPeer>> organisations) {
        this.organisations = new TreeMap<>(organisations);
    }

    @Override
    public SigningIdentity identity(MspId organisation, int number) {
        return ModelledCrypto.identity(organisation, "peer" + number);
    }

    @Override
    public ChannelTrust newTrust(MspId organisation) {
        ModelledTrust trust = new ModelledTrust(organisation, verified, organisations, SimulatedOrdering.nodes());
        revoked.forEach(trust::revoke);
        given.add(trust);
        return trust;
    }

    /** Makes an identity invalid everywhere, as a revocation list in the channel's configuration would. */
    void revoke(PkiId identity) {
        revoked.add(identity);
        given.forEach(trust -> trust.revoke(identity));
    }

    /** One simulated node's trust: signatures are modelled, and every configuration has the same organisations. */
    private static final class ModelledTrust implements ChannelTrust {
        private final ModelledCrypto crypto;
        private final Map<MspId, List<AnchorPeer>> organisations;
        private final OrderingNodes orderers;

        ModelledTrust(
                MspId own,
                SharedVerdicts verified,
                Map<MspId, List<AnchorPeer>> organisations,
                OrderingNodes orderers) {
            this.crypto = new ModelledCrypto(own, verified);
            this.organisations = organisations;
            this.orderers = orderers;
        }

        @Override
        public MessageCrypto crypto() {
            return crypto;
        }

        /** Makes an identity invalid here, as a revocation list would. */
        void revoke(PkiId identity) {
            crypto.revoke(identity);
        }

        @Override
        public Verdict<ChannelSettings> open(ChannelId channel, ByteString configBlock) {
            try {
                long number = Block.parseFrom(configBlock).getHeader().getNumber();
                crypto.join(channel, organisations.keySet().toArray(MspId[]::new));
                return Verdict.accepted(putInForce(channel, number));
            } catch (InvalidProtocolBufferException e) {
                return Verdict.rejected("malformed-block", String.valueOf(e.getMessage()));
            }
        }

        @Override
        public Verdict<ChannelSettings> succeed(VerifiedBlock configBlock) {
            return Verdict.accepted(putInForce(configBlock.channel(), configBlock.number()));
        }

        private ChannelSettings putInForce(ChannelId channel, long block) {
            crypto.configure(channel, block);
            return new ChannelSettings(
                    channel, block, block, organisations, orderers.endpoints(), orderers.liars(), false, List.of());
        }

        @Override
        public void close(ChannelId channel) {
            // A modelled channel holds nothing that would have to be given back.
        }
    }
}
