package dev.grapevine.ledger.forecast;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.OrdererSection;
import dev.grapevine.crypto.msp.Lifetime;
import dev.grapevine.proto.RefusedException;
import java.time.Instant;

/** The configurations before and after an update, with their orderer sections. */
record Transition(ChannelConfig before, ChannelConfig after, OrdererSection was, OrdererSection next, Instant now) {
    static final String RAFT = "etcdraft";
    static final String BFT = "BFT";

    /** The reason of each refusal that only the orderers make. */
    static final String REFUSED = "refused-by-orderers";

    static Transition of(ChannelConfig before, ChannelConfig after, Instant now) throws RefusedException {
        RefusedException.require(
                before.orderer().isPresent() && after.orderer().isPresent(),
                "no-orderer-section",
                "the configuration has no orderer section");
        return new Transition(before, after, orderers(before), orderers(after), now);
    }

    static OrdererSection orderers(ChannelConfig config) {
        return config.orderer().orElseThrow();
    }

    static boolean isBft(ChannelConfig config) {
        return orderers(config).consensusType().equals(BFT);
    }

    /**
     * Returns the time at which a consenter's TLS certificate is judged. Orderers recognise a key, so a certificate that has expired in the
     * configuration may have been renewed on disk.
     */
    Instant timeOf(ByteString tls) {
        boolean isOld = OrderingNode.of(before).stream()
                .anyMatch(
                        node -> node.serverTls().equals(tls) || node.clientTls().equals(tls));
        return Lifetime.ofPem(tls)
                .filter(its -> isOld && its.hasExpired(now))
                .map(Lifetime::notAfter)
                .orElse(now);
    }

    /** Whether the update is the step of a migration that changes the consensus type. */
    boolean isSwitch() {
        return !isBft(before) && isBft(after);
    }
}
