package dev.grapevine.ledger.configuration;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.msp.IdemixMsp;
import dev.grapevine.crypto.msp.Lifetime;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.ledger.endorsement.DemandText;
import dev.grapevine.proto.Hex;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.hyperledger.fabric.protos.common.Capabilities;
import org.hyperledger.fabric.protos.common.ImplicitMetaPolicy;
import org.hyperledger.fabric.protos.common.OrdererAddresses;
import org.hyperledger.fabric.protos.common.Orderers;
import org.hyperledger.fabric.protos.common.Policy;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.hyperledger.fabric.protos.msp.FabricOUIdentifier;
import org.hyperledger.fabric.protos.msp.IdemixMSPConfig;
import org.hyperledger.fabric.protos.msp.MSPConfig;
import org.hyperledger.fabric.protos.orderer.BatchSize;
import org.hyperledger.fabric.protos.orderer.BatchTimeout;
import org.hyperledger.fabric.protos.orderer.ConsensusType;
import org.hyperledger.fabric.protos.orderer.etcdraft.ConfigMetadata;
import org.hyperledger.fabric.protos.orderer.smartbft.Options;
import org.hyperledger.fabric.protos.peer.ACLs;
import org.hyperledger.fabric.protos.peer.AnchorPeers;

/** Takes one value or policy of a configuration apart into facts that can be compared. */
final class Facts {
    private static final int DIGEST_BYTES = 4;

    private final Map<Subject, String> facts = new LinkedHashMap<>();

    /**
     * The subject of a fact.
     *
     * @param content distinguishes the entries of a list that have the same name, such as a CA and its renewal
     */
    record Subject(String name, ByteString content) {
        String with(String value) {
            return value.isEmpty() ? name : name + ": " + value;
        }
    }

    Map<Subject, String> ofPolicy(String noun, Policy policy) {
        put(noun, text(policy));
        return facts;
    }

    private static String text(Policy policy) {
        if (policy.getType() == Policy.PolicyType.SIGNATURE_VALUE) {
            return SignaturePolicy.parse(policy.getValue())
                    .accepted()
                    .map(parsed -> DemandText.of(parsed.demand()))
                    .orElse("<a signature policy that cannot be shown>");
        }
        if (policy.getType() != Policy.PolicyType.IMPLICIT_META_VALUE) {
            return "<a policy of type " + policy.getType() + ">";
        }
        try {
            ImplicitMetaPolicy meta = ImplicitMetaPolicy.parseFrom(policy.getValue());
            return meta.getRule() + " " + meta.getSubPolicy();
        } catch (InvalidProtocolBufferException malformed) {
            return "<a malformed policy>";
        }
    }

    Map<Subject, String> ofValue(String name, ByteString value) {
        try {
            addValue(name, value);
        } catch (InvalidProtocolBufferException malformed) {
            put("the malformed value " + name, digest(value));
        }
        return facts;
    }

    private void addValue(String name, ByteString value) throws InvalidProtocolBufferException {
        switch (name) {
            case "MSP" -> addMsp(MSPConfig.parseFrom(value));
            case "AnchorPeers" ->
                AnchorPeers.parseFrom(value)
                        .getAnchorPeersList()
                        .forEach(peer -> put("the anchor peer " + peer.getHost() + ":" + peer.getPort(), ""));
            case "Endpoints", "OrdererAddresses" ->
                OrdererAddresses.parseFrom(value)
                        .getAddressesList()
                        .forEach(address -> put("the orderer endpoint " + address, ""));
            case "Capabilities" ->
                new TreeSet<>(Capabilities.parseFrom(value).getCapabilitiesMap().keySet())
                        .forEach(capability -> put("the capability " + capability, ""));
            case "ACLs" ->
                new TreeMap<>(ACLs.parseFrom(value).getAclsMap())
                        .forEach((resource, policy) -> put("the ACL of " + resource, policy.getPolicyRef()));
            case "BatchSize" -> addFields("the batch size ", BatchSize.parseFrom(value));
            case "BatchTimeout" ->
                put("the batch timeout", BatchTimeout.parseFrom(value).getTimeout());
            case "ConsensusType" -> addConsensus(ConsensusType.parseFrom(value));
            case "Orderers" ->
                Orderers.parseFrom(value).getConsenterMappingList().forEach(bft -> {
                    String consenter = "the consenter " + bft.getId();
                    put(consenter, bft.getHost() + ":" + bft.getPort() + " of " + bft.getMspId());
                    put("the identity of " + consenter, certificate(bft.getIdentity()));
                    addTls(consenter, bft.getServerTlsCert(), bft.getClientTlsCert());
                });
            default -> put("the value " + name, digest(value));
        }
    }

    private void addConsensus(ConsensusType consensus) throws InvalidProtocolBufferException {
        put("the consensus type", consensus.getType());
        put("the consensus state", consensus.getState().name());
        switch (consensus.getType()) {
            case "etcdraft" -> {
                ConfigMetadata metadata = ConfigMetadata.parseFrom(consensus.getMetadata());
                addFields("the Raft option ", metadata.getOptions());
                metadata.getConsentersList().forEach(raft -> {
                    String consenter = "the consenter " + raft.getHost() + ":" + raft.getPort();
                    put(consenter, "");
                    addTls(consenter, raft.getServerTlsCert(), raft.getClientTlsCert());
                });
            }
            case "BFT" -> addFields("the BFT option ", Options.parseFrom(consensus.getMetadata()));
            default -> put("the consensus metadata", digest(consensus.getMetadata()));
        }
    }

    private void addTls(String consenter, ByteString server, ByteString client) {
        put("the TLS server certificate of " + consenter, certificate(server));
        put("the TLS client certificate of " + consenter, certificate(client));
    }

    private void addMsp(MSPConfig wrapped) throws InvalidProtocolBufferException {
        if (wrapped.getType() == IdemixMsp.TYPE) {
            put(
                    "the Idemix MSP "
                            + IdemixMSPConfig.parseFrom(wrapped.getConfig()).getName(),
                    digest(wrapped.getConfig()));
            return;
        }
        FabricMSPConfig msp = FabricMSPConfig.parseFrom(wrapped.getConfig());
        put("the MSP ID", msp.getName());
        addCertificates("the root CA ", msp.getRootCertsList());
        addCertificates("the intermediate CA ", msp.getIntermediateCertsList());
        addCertificates("the TLS root CA ", msp.getTlsRootCertsList());
        addCertificates("the TLS intermediate CA ", msp.getTlsIntermediateCertsList());
        addCertificates("the administrator ", msp.getAdminsList());
        msp.getRevocationListList().forEach(list -> facts.put(new Subject(crl(list), list), ""));
        msp.getOrganizationalUnitIdentifiersList().forEach(unit -> put("the required OU " + unit(unit), ""));
        put("NodeOUs", msp.getFabricNodeOus().getEnable() ? "enabled" : "disabled");
        for (NodeRole role : NodeRole.values()) {
            if (msp.getFabricNodeOus().hasField(role.field())) {
                put("the OU of the role " + role.unit(), unit((FabricOUIdentifier)
                        msp.getFabricNodeOus().getField(role.field())));
            }
        }
        addFields("the MSP's ", msp.getCryptoConfig());
    }

    private void addCertificates(String kind, List<ByteString> pems) {
        pems.forEach(pem -> facts.put(new Subject(kind + certificate(pem), pem), ""));
    }

    private void addFields(String prefix, Message message) {
        message.getDescriptorForType().getFields().forEach(field -> {
            Object value = message.getField(field);
            put(
                    prefix + field.getName(),
                    value instanceof Integer number ? Integer.toUnsignedString(number) : value.toString());
        });
    }

    private void put(String name, String value) {
        facts.put(new Subject(name, ByteString.EMPTY), value);
    }

    private static String unit(FabricOUIdentifier unit) {
        return "'" + unit.getOrganizationalUnitIdentifier() + "' of "
                + (unit.getCertificate().isEmpty() ? "any CA" : "the CA " + digest(unit.getCertificate()));
    }

    private static String certificate(ByteString pem) {
        return Lifetime.ofPem(pem)
                        .map(its -> its.subject() + ", valid from " + its.notBefore() + " to " + its.notAfter())
                        .orElse("<a malformed certificate>")
                + " " + digest(pem);
    }

    private static String crl(ByteString text) {
        try {
            X509CRL list = (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(text.newInput());
            int count = list.getRevokedCertificates() == null
                    ? 0
                    : list.getRevokedCertificates().size();
            return "a CRL of " + list.getIssuerX500Principal().getName() + " that lists " + count
                    + (count == 1 ? " certificate " : " certificates ") + digest(text);
        } catch (GeneralSecurityException unreadable) {
            return "a CRL that cannot be shown " + digest(text);
        }
    }

    /** Tells apart what would otherwise read the same. */
    private static String digest(ByteString bytes) {
        return "[" + Hex.of(Sha256.of(bytes).substring(0, DIGEST_BYTES)) + "]";
    }
}
