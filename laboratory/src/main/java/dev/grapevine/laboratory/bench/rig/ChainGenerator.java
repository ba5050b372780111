package dev.grapevine.laboratory.bench.rig;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.generate.BlockSigner;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.DefinitionChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.proto.ChannelId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.gossip.PrivatePayload;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;

/** Makes the blocks of a {@link ChainLoad}. Block 1 defines the chaincode. A block that is made again has the same bytes. Safe from any thread. */
public final class ChainGenerator {
    private static final int NONCE_BYTES = 24;
    private static final int NANOS_PER_SECOND = 1_000_000_000;
    private static final int WARM_UP_TRANSACTIONS = 20_000;

    private final ChannelId channel;
    private final ChainLoad load;
    private final List<SigningIdentity> clients;
    private final List<SigningIdentity> endorsers;
    private final BlockSigner signer;
    private final CollectionConfigPackage collections;
    private final long seconds = Instant.now().getEpochSecond();

    /** A block, and the private write sets of its transactions. */
    public record Made(Block block, List<PrivatePayload> privateData) {}

    private record Signed(ByteString envelope, Optional<PrivatePayload> privateData) {}

    public ChainGenerator(ValidChains chains, ChannelId channel, ChainLoad load, List<SigningIdentity> clients) {
        this.channel = channel;
        this.load = load;
        this.clients = clients;
        this.endorsers = List.of(
                ThrowawaySigner.of(chains.network().peer(1, 0)),
                ThrowawaySigner.of(chains.network().peer(2, 0)));
        this.signer = new BlockSigner(ThrowawaySigner.of(chains.network().orderer()));
        this.collections = load.pattern() == ChainLoad.Pattern.PURGES
                ? LoadChaincode.collection(List.of(endorsers.get(0).mspId()), 0, 0)
                : CollectionConfigPackage.getDefaultInstance();
    }

    /** Makes and discards some blocks, so that this process does not compile its code during the peer's first seconds. */
    public void warmUp(BlockHeader genesis) {
        BlockHeader last = genesis;
        while (last.getNumber() < Math.min(load.blocks(), WARM_UP_TRANSACTIONS / load.transactions())) {
            last = next(last).block().getHeader();
        }
    }

    public Made next(BlockHeader previous) {
        long number = previous.getNumber() + 1;
        long first = (number - ChainLoad.FIRST_BLOCK) * load.transactions();
        List<Signed> transactions = number < ChainLoad.FIRST_BLOCK
                ? List.of(definition())
                : LongStream.range(first, first + load.transactions())
                        .parallel()
                        .mapToObj(transaction -> transaction(transaction, number))
                        .toList();
        List<ByteString> envelopes = transactions.stream().map(Signed::envelope).toList();
        return new Made(
                signer.make(number, BlockHash.ofHeader(previous), envelopes, 0),
                transactions.stream()
                        .flatMap(signed -> signed.privateData().stream())
                        .toList());
    }

    private Signed definition() {
        ByteString policy = ApplicationPolicy.newBuilder()
                .setChannelConfigPolicyReference("/Channel/Application/Endorsement")
                .build()
                .toByteString();
        ChaincodeChanges changes = DefinitionChanges.define(LoadChaincode.NAME, 1, policy, collections);
        return new Signed(sign(draft(-1, DefinitionChanges.LIFECYCLE, changes)), Optional.empty());
    }

    private Signed transaction(long number, long block) {
        Optional<KVRWSet> privateWrites = load.privateWrites(number);
        TransactionDraft draft = draft(number, LoadChaincode.NAME, load.changes(number, privateWrites));
        return new Signed(
                sign(draft),
                privateWrites.map(set -> PrivatePayload.newBuilder()
                        .setNamespace(LoadChaincode.NAME)
                        .setCollectionName(LoadChaincode.COLLECTION)
                        .setTxId(draft.channelHeader().getTxId())
                        .setPrivateRwset(set.toByteString())
                        .setPrivateSimHeight(block)
                        .setCollectionConfigs(collections)
                        .build()));
    }

    private TransactionDraft draft(long number, String invoked, ChaincodeChanges changes) {
        // The load seeds its keys and values with numbers that are not negative.
        SplittableRandom random = new SplittableRandom(Long.MIN_VALUE + 1 + number);
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        TransactionDraft draft = new TransactionDraft(
                channel,
                invoked,
                clients.get(Math.floorMod(number, clients.size())),
                ByteString.copyFrom(nonce),
                ChaincodeChanges.together(changes));
        draft.channelHeader()
                .setTimestamp(Timestamp.newBuilder().setSeconds(seconds).setNanos(random.nextInt(NANOS_PER_SECOND)));
        return draft;
    }

    private ByteString sign(TransactionDraft draft) {
        return draft.endorsedBy(endorsers).toByteString();
    }
}
