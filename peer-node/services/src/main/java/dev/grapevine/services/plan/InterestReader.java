package dev.grapevine.services.plan;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Printable;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.ledger.definition.Definition;
import dev.grapevine.ledger.definition.Definitions;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.ChaincodeCall;
import org.hyperledger.fabric.protos.peer.ChaincodeInterest;

/**
 * Finds out what the calls of a transaction require, as Fabric's service discovery does. Like Fabric, it pays no attention to {@code no_public_writes}:
 * a call that names collections needs only their policies, any other call the chaincode's policy.
 */
final class InterestReader {
    /** Chaincodes and collections in one interest. */
    private static final int MAX_NAMES = 1_000;

    private final ChannelConfig config;
    private final Map<String, String> chaincodes = new HashMap<>();
    private final List<List<MSPPrincipal>> readers = new ArrayList<>();
    /** Each a serialised protos.ApplicationPolicy. */
    private final Set<ByteString> policies = new LinkedHashSet<>();

    private InterestReader(ChannelConfig config) {
        this.config = config;
    }

    /** The requirements of a transaction under the configuration in force. */
    static Verdict<Requirements> read(ChaincodeInterest interest, ChannelConfig config, Definitions definitions) {
        if (interest.getChaincodesCount() == 0) {
            return Verdict.rejected("no-chaincode", "chaincode interest must contain at least one chaincode");
        }
        int names = interest.getChaincodesCount()
                + interest.getChaincodesList().stream()
                        .mapToInt(ChaincodeCall::getCollectionNamesCount)
                        .sum();
        if (names > MAX_NAMES) {
            return Verdict.rejected("too-many-chaincodes", names + " chaincodes and collections; at most " + MAX_NAMES);
        }
        InterestReader reader = new InterestReader(config);
        Optional<Rejection> fault = interest.getChaincodesList().stream()
                .flatMap(call -> reader.add(call, definitions).stream())
                .findFirst();
        if (fault.isPresent()) {
            return Verdict.rejected(fault.get());
        }
        interest.getChaincodesList().forEach(reader::addKeyPolicies);
        return reader.compile()
                .map(policies -> new Requirements(reader.chaincodes, List.copyOf(reader.readers), policies));
    }

    private Optional<Rejection> add(ChaincodeCall call, Definitions definitions) {
        Optional<Definition> definition = definitions.find(call.getNameBytes());
        if (definition.isEmpty()) {
            return fault(
                    "unknown-chaincode",
                    "No metadata was found for chaincode " + call.getName() + " in channel " + config.channel());
        }
        chaincodes.put(call.getName(), definition.get().version());
        ByteString own = definition.get().policy();
        Set<ByteString> needed = new LinkedHashSet<>();
        for (String name : call.getCollectionNamesList()) {
            Space collection = new Space(call.getNameBytes(), ByteString.copyFromUtf8(name));
            if (!definitions.exists(collection)) {
                return fault(
                        "unknown-collection",
                        "collection " + name + " doesn't exist in collection config for chaincode " + call.getName());
            }
            if (!call.getNoPrivateReads()) {
                readers.add(definitions.members(collection));
            }
            needed.add(definitions
                    .policy(collection)
                    .filter(policy -> !policy.isEmpty())
                    .orElse(own));
        }
        if (needed.isEmpty()) {
            needed.add(own);
        }
        return addPolicies(call, own, needed);
    }

    private Optional<Rejection> addPolicies(ChaincodeCall call, ByteString own, Set<ByteString> needed) {
        if (call.getDisregardNamespacePolicy()) {
            needed.remove(own);
            if (needed.isEmpty() && call.getKeyPoliciesCount() == 0) {
                return fault(
                        "no-policy",
                        "requested to disregard chaincode " + call.getName()
                                + "'s policy but key and collection policies are missing, either disable"
                                + " DisregardNamespacePolicy or specify at least one key policy or at least one"
                                + " collection policy");
            }
        }
        policies.addAll(needed);
        return Optional.empty();
    }

    private void addKeyPolicies(ChaincodeCall call) {
        for (SignaturePolicyEnvelope policy : call.getKeyPoliciesList()) {
            policies.add(ApplicationPolicy.newBuilder()
                    .setSignaturePolicy(policy)
                    .build()
                    .toByteString());
        }
    }

    /** The detail quotes a client's names, which may have any length. */
    private static Optional<Rejection> fault(String reason, String detail) {
        return Optional.of(new Rejection(reason, Printable.of(detail)));
    }

    private Verdict<List<Policy>> compile() {
        List<Policy> compiled = new ArrayList<>();
        for (ByteString serialised : policies) {
            Verdict<? extends Policy> policy = compile(serialised);
            if (!policy.isAccepted()) {
                return Verdict.rejected(policy.rejection());
            }
            compiled.add(policy.value());
        }
        return Verdict.accepted(compiled);
    }

    private Verdict<? extends Policy> compile(ByteString serialised) {
        try {
            // The policy is committed, or is part of an interest that has been parsed already.
            ApplicationPolicy policy = BoundedParser.parseTrusted(serialised, ApplicationPolicy.getDefaultInstance());
            return policy.hasSignaturePolicy()
                    ? SignaturePolicy.compile(policy.getSignaturePolicy())
                            .then(compiled -> compiled.under(config.rules()))
                    : Verdict.accepted(config.policy(policy.getChannelConfigPolicyReference()));
        } catch (InvalidProtocolBufferException e) {
            return Verdict.rejected("malformed-policy", "an endorsement policy cannot be parsed: " + e.getMessage());
        }
    }
}
