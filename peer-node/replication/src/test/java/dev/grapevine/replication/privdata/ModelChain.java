package dev.grapevine.replication.privdata;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.peer.CollectionPolicyConfig;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;

/** The blocks of a channel as far as private data goes: which sets they name, and who is a member of each collection from when on. */
final class ModelChain {
    static final ChannelId CHANNEL = new ChannelId("lab");
    static final MspId ORG1 = new MspId("Org1MSP");
    static final MspId ORG2 = new MspId("Org2MSP");
    static final MspId ORG3 = new MspId("Org3MSP");
    private static final List<VerifiedBlock> BLOCKS = verify(ModelledCrypto.chain(CHANNEL, 32, 10));

    private static final Map<Set<MspId>, SignaturePolicyEnvelope> POLICIES = new ConcurrentHashMap<>();

    /** A set that a transaction wrote. */
    record Written(SetId name, String transaction, ByteString bytes, long expiry, Set<ByteString> endorsers) {}

    /** The sets of each block; block 0 has none. */
    final List<List<Written>> blocks = new ArrayList<>(List.of(List.of()));
    /** The members of each collection, by the block that defined them. */
    private final Map<Space, NavigableMap<Long, Set<MspId>>> members = new TreeMap<>();

    static ModelledCrypto crypto(MspId organisation) {
        return new ModelledCrypto(organisation).join(CHANNEL, ORG1, ORG2, ORG3);
    }

    private static List<VerifiedBlock> verify(List<ByteString> blocks) {
        return IntStream.range(0, blocks.size())
                .mapToObj(number -> crypto(ORG1)
                        .verifyBlock(CHANNEL, number, blocks.get(number))
                        .result()
                        .value())
                .toList();
    }

    static VerifiedBlock verified(long number) {
        return BLOCKS.get((int) number);
    }

    static Space space(String collection) {
        return new Space(ByteString.copyFromUtf8("basic"), ByteString.copyFromUtf8(collection));
    }

    /** Defines a collection in the last block. */
    void define(String collection, Set<MspId> organisations) {
        members.computeIfAbsent(space(collection), first -> new TreeMap<>()).put(blocks.size() - 1L, organisations);
    }

    /** A set for the next block. */
    Written draft(String collection, int position, long blocksToLive, SigningIdentity endorser) {
        long block = blocks.size();
        return new Written(
                new SetId(new Height(block, position), space(collection)),
                "tx" + block + "." + position,
                ByteString.copyFromUtf8("secret " + block + "." + position),
                blocksToLive == 0 ? 0 : block + blocksToLive + 1,
                Set.of(Sha256.of(endorser.serialized())));
    }

    /** A set as its endorser has it, with a definition that demands so many copies. */
    PrivateWriteSet endorsed(Written set, int required, int maximum) {
        StaticCollectionConfig definition = StaticCollectionConfig.newBuilder()
                .setNameBytes(set.name().collection().collection())
                .setMemberOrgsPolicy(CollectionPolicyConfig.newBuilder()
                        .setSignaturePolicy(
                                policy(set.name().collection(), set.name().block())))
                .setRequiredPeerCount(required)
                .setMaximumPeerCount(maximum)
                .build();
        return new PrivateWriteSet(
                ByteString.copyFromUtf8(set.transaction()),
                set.name().collection(),
                set.bytes(),
                set.name().block(),
                Optional.of(definition));
    }

    Optional<Written> find(SetId name) {
        return name.block() < blocks.size()
                ? blocks.get((int) name.block()).stream()
                        .filter(set -> set.name().equals(name))
                        .findFirst()
                : Optional.empty();
    }

    /** The members for the transactions of a block. */
    Set<MspId> members(Space collection, long block) {
        return Optional.ofNullable(members.get(collection))
                .map(versions -> versions.lowerEntry(block))
                .map(Map.Entry::getValue)
                .orElse(Set.of());
    }

    boolean definesAnything(long block) {
        return members.values().stream().anyMatch(versions -> versions.containsKey(block));
    }

    /** Whether an organisation was a member at a set's block, or has been since in a chain of some height. */
    boolean entitles(MspId organisation, SetId set, long height) {
        return LongStream.rangeClosed(set.block(), height)
                .anyMatch(block -> members(set.collection(), block).contains(organisation));
    }

    SignaturePolicyEnvelope policy(Space collection, long block) {
        return POLICIES.computeIfAbsent(
                members(collection, block),
                organisations -> SignaturePolicy.outOf(
                        1,
                        organisations.stream()
                                .sorted()
                                .map(member -> SignaturePolicy.role(member.name(), MSPRoleType.MEMBER))
                                .toList()));
    }
}
