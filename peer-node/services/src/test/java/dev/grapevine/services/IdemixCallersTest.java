package dev.grapevine.services;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.NetworkTrust;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.idemix.IdemixClient;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.services.deliver.AuthorisedReader;
import dev.grapevine.services.deliver.DeliverChain;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdemixCallersTest {
    private static final ChannelId CHANNEL = HandmadeChannel.NAME;
    private static final ByteString REQUEST = ByteString.copyFromUtf8("a request");
    private static final ChannelConfig CONFIG = config();
    private static final IdemixClient MEMBER = IdemixClient.named("member");
    private static final SignedData FORGED =
            signed(MEMBER.with(IdemixClient.ROLE, IdemixClient.named("admin").field(IdemixClient.ROLE)));

    private final AtomicLong nanos = new AtomicLong();
    private final IdemixCallers callers = new IdemixCallers(nanos::get);

    private static ChannelConfig config() {
        HandmadeChannel channel = new HandmadeChannel();
        channel.commit(channel.idemixOrganisation());
        return channel.config();
    }

    private static SignedData signed(IdemixClient client) {
        return new SignedData(client.serialized(), REQUEST, client.sign(REQUEST));
    }

    private String reason(SignedData caller) {
        return callers.refusal(CONFIG.msps(), caller).map(Rejection::reason).orElse("admitted");
    }

    private static NetworkTrust trust() {
        NetworkTrust trust =
                new NetworkTrust(CONFIG.msps().msp(new MspId("Org1MSP")).orElseThrow());
        trust.apply(CHANNEL, CONFIG, 1);
        return trust;
    }

    @Test
    void aMemberHasTheRightsOfItsOrganisationForEver() {
        NetworkTrust trust = trust();
        ChannelAccess access = new ChannelAccess(trust, Clock.systemUTC());
        SignedData member = signed(MEMBER);
        SignedData borrowed =
                signed(IdemixClient.named("same-member").with(IdemixClient.PROOF, MEMBER.field(IdemixClient.PROOF)));

        assertThat(access.checkMember(CHANNEL.name(), member)).isEmpty();
        assertThat(access.checkRight(CHANNEL.name(), "peer/Propose", member.identity()))
                .isEmpty();
        assertThat(access.checkChannel(CHANNEL, "event/Block", member)).isEmpty();
        assertThat(access.checkChannel(CHANNEL, "discovery", member)).isEmpty();
        assertThat(access.expiry(CHANNEL, member)).hasValue(Instant.MAX);
        Policy ofCollection = CONFIG.policy(ChannelConfig.READERS);
        assertThat(trust.satisfies(CHANNEL, member.identity(), ofCollection)).isTrue();
        assertThat(trust.satisfies(CHANNEL, FORGED.identity(), ofCollection)).isFalse();
        for (SignedData refused : new SignedData[] {FORGED, borrowed}) {
            assertThat(access.checkMember(CHANNEL.name(), refused)).isPresent();
            assertThat(access.checkChannel(CHANNEL, "event/Block", refused)).isPresent();
        }
        assertThat(access.checkMember("", member)).isPresent();
        assertThat(trust.validate(member.identity()).isAccepted()).isFalse();
        assertThat(trust.verifyByChannel(CHANNEL, member.identity(), member.signature(), REQUEST))
                .isFalse();
    }

    @Test
    void failuresAreBoundedAndDoNotLockKnownMembersOut() {
        SignedData member = signed(MEMBER);
        // Go ignores an unknown field, so it makes a valid proof that no cache has.
        SignedData newcomer = signed(
                MEMBER.with(IdemixClient.PROOF, MEMBER.field(IdemixClient.PROOF).concat(ByteString.fromHex("f00607"))));
        for (int attempt = 0; attempt <= IdemixCallers.BURST; attempt++) {
            assertThat(reason(member)).isEqualTo("admitted");
        }
        for (int attempt = 0; attempt < IdemixCallers.BURST; attempt++) {
            assertThat(reason(FORGED)).isEqualTo("invalid-proof");
        }

        assertThat(reason(FORGED)).isEqualTo("too-many-failures");
        assertThat(reason(newcomer)).isEqualTo("too-many-failures");
        assertThat(reason(member)).isEqualTo("admitted");

        nanos.addAndGet(Duration.ofMillis(250).toNanos());
        assertThat(reason(newcomer)).isEqualTo("admitted");
        assertThat(reason(FORGED)).isEqualTo("invalid-proof");
        assertThat(reason(FORGED)).isEqualTo("too-many-failures");
    }

    @Test
    void badSignaturesOfAKnownIdentityAreBounded() {
        SignedData member = signed(MEMBER);
        SignedData copied = new SignedData(member.identity(), REQUEST, ByteString.fromHex("ff"));
        assertThat(reason(member)).isEqualTo("admitted");
        for (int attempt = 0; attempt < IdemixCallers.BURST; attempt++) {
            assertThat(reason(copied)).isEqualTo("bad-signature");
        }

        assertThat(reason(copied)).isEqualTo("too-many-failures");
    }

    @Test
    void aStreamSurvivesTheFailuresOfOtherCallers(@TempDir Path directory) throws IOException {
        NetworkTrust trust = trust();
        Clock clock = Clock.systemUTC();
        SignedData member = signed(MEMBER);
        try (RecordedLedger recorded = new RecordedLedger(directory)) {
            RocksLedger ledger = recorded.channels.require(RecordedLedger.NAME).ledger();
            trust.apply(ledger.channel(), CONFIG, 1);
            DeliverChain chain = new ServedChannel(
                            ledger, Runnable::run, trust, new ChannelAccess(trust, clock, ByteString.EMPTY, callers))
                    .forReadersOf(ServedChannel.BLOCK_EVENTS);
            assertThat(chain.authorise(member)).isEmpty();
            for (int attempt = 0; attempt < IdemixCallers.BURST; attempt++) {
                assertThat(chain.authorise(new SignedData(member.identity(), REQUEST, ByteString.fromHex("ff"))))
                        .isPresent();
            }

            assertThat(chain.authorise(member)).map(Rejection::reason).hasValue("too-many-failures");
            assertThat(new AuthorisedReader(chain, member, clock).mayStay()).isTrue();
            assertThat(new AuthorisedReader(chain, FORGED, clock).mayStay()).isFalse();
        }
    }
}
