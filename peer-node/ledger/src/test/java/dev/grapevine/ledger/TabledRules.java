package dev.grapevine.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import java.util.List;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;

/** The rules of a {@link HandmadeChannel} whose client and two usual endorsers have signature tables. All tests share them. */
final class TabledRules {
    static final CountingProvider PROVIDER = CountingProvider.withTables();
    static final ChannelRules RULES = warmedUp();

    private TabledRules() {}

    static ChannelRules rulesWith(CountingProvider provider) {
        return new ChannelRules(ChannelConfig.ofBlock(new HandmadeChannel().genesis(), SignatureProvider.of(provider))
                .value());
    }

    static List<ExaminedTransaction> examine(ChannelRules rules, List<Envelope> transactions) {
        Block.Builder block = Block.newBuilder();
        transactions.forEach(transaction -> block.getDataBuilder().addData(transaction.toByteString()));
        return rules.examine(block.build()).transactions();
    }

    /** Says whether the tables alone prove all signatures of a transaction. */
    static boolean needsNoProvider(ChannelRules rules, Envelope transaction) {
        int before = PROVIDER.verifiedDigests.get();
        examine(rules, List.of(transaction));
        return PROVIDER.verifiedDigests.get() == before;
    }

    private static ChannelRules warmedUp() {
        ChannelRules rules = rulesWith(PROVIDER);
        Envelope usual = new HandmadeChannel().endorsed("shop", ChaincodeChanges.of("shop"));
        PROVIDER.acceptsAll = true;
        assertThat(needsNoProvider(rules, usual)).isFalse();
        assertThat(IntStream.range(0, 1_000).anyMatch(time -> needsNoProvider(rules, usual)))
                .isTrue();
        PROVIDER.acceptsAll = false;
        return rules;
    }
}
