package dev.grapevine.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.data.DataNetwork.Peer;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.extension.DataContent;
import dev.grapevine.proto.extension.DataEntries;
import dev.grapevine.proto.extension.DataEntry;
import dev.grapevine.proto.extension.Extension;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A peer sends what nobody may hold. */
class IntakeTest {
    private final DataNetwork network = new DataNetwork(1, 2);
    private final Peer liar = network.peers.get(0);
    private final Peer honest = network.peers.get(1);

    private DataContent.Builder content(SigningIdentity writer) {
        return DataContent.newBuilder()
                .setScope(Scope.EVERYBODY.name())
                .setName("map/test")
                .setKey("key")
                .setWriter(writer.pkiId().bytes())
                .setVersion(Version.at(liar.node.wallTime()))
                .setEnd(liar.node.wallTime().plusSeconds(60).toEpochMilli())
                .setValue(ByteString.copyFromUtf8("value"));
    }

    private void send(DataContent.Builder content, SigningIdentity signer) {
        ByteString bytes = content.build().toByteString();
        send(
                DataEntry.newBuilder()
                        .setContent(bytes)
                        .setSignature(signer.sign(UnverifiedEntry.signedBytes(bytes)))
                        .build(),
                signer);
    }

    private void send(DataEntry entry, SigningIdentity signer) {
        DataEntries entries = DataEntries.newBuilder()
                .setScope(Scope.EVERYBODY.name())
                .addEntries(entry)
                .addIdentities(signer.serialized())
                .build();
        liar.send(Extension.newBuilder().setDataEntries(entries).build(), honest.identity.pkiId());
        network.run(Duration.ofMillis(10));
    }

    @Test
    void whatIsGoodIsTaken() {
        send(content(liar.identity), liar.identity);

        assertThat(honest.map()).containsEntry("key", "value");
        assertThat(honest.refused).isEmpty();
    }

    @Test
    void nobodySpeaksForAnother() {
        send(content(honest.identity), liar.identity);

        assertRefused("bad-entry-signature");
    }

    @Test
    void aStrangerSaysNothing() {
        SigningIdentity stranger = ModelledCrypto.identity(new MspId("Org9MSP"), "stranger");

        send(content(stranger), stranger);

        assertThat(honest.map()).isEmpty();
    }

    @Test
    void nothingIsTooLargeTooLateOrFromElsewhere() {
        send(content(liar.identity).setValue(ByteString.copyFrom(new byte[70_000])), liar.identity);
        assertRefused("oversized-value");
        send(content(liar.identity).setVersion(Version.at(liar.node.wallTime().plusSeconds(90))), liar.identity);
        assertRefused("entry-of-the-future");
        send(
                content(liar.identity)
                        .setEnd(liar.node.wallTime().plus(Duration.ofDays(15)).toEpochMilli()),
                liar.identity);
        assertRefused("late-end");
        send(content(liar.identity).setScope("organisation/Org2MSP"), liar.identity);
        assertRefused("foreign-entry");
    }

    private void assertRefused(String reason) {
        assertThat(honest.map()).isEmpty();
        assertThat(honest.refused).extracting(Rejection::reason).contains(reason);
    }

    @Test
    void aRevokedKeyWritesNothingNewAndItsEarlierWritesStay() {
        Instant before = liar.node.wallTime();
        send(content(liar.identity), liar.identity);

        honest.crypto.revoke(liar.identity.pkiId());
        honest.data.revalidate();
        send(content(liar.identity).clearValue(), liar.identity);
        send(content(liar.identity).setKey("backdated").setVersion(Version.at(before)), liar.identity);

        assertThat(honest.map()).isEqualTo(Map.of("key", "value"));
        assertThat(honest.store().names())
                .as("entries that are offered to others")
                .isEmpty();
    }

    @Test
    void aWriterCannotRetireWhatItMayNotDelete() {
        WriteRules rules = WriteRules.parse(List.of("map/test OR('Org2MSP.admin')"));
        network.rules = rules;
        Statement summary = Statement.of("retired/map/test", "0", ByteString.EMPTY);
        assertThat(network.add("strict")
                        .data
                        .write(Scope.EVERYBODY, held -> summary)
                        .join()
                        .rejection()
                        .reason())
                .isEqualTo("forbidden-writer");

        UnverifiedEntry guarded = Words.entry(0, 1, Statement.of("map/test", "key", ByteString.EMPTY))
                .claim();
        RetiredWrites lenient = new RetiredWrites(WriteRules.NONE, DataLimits.defaults());
        RetiredWrites strict = new RetiredWrites(rules, DataLimits.defaults());
        assertThat(lenient.add(guarded)).isTrue();
        lenient.summaries().forEach(strict::merge);
        assertThat(strict.contains(guarded)).isFalse();
    }

    @Test
    void whoMayWriteWhatIsForARuleToSay() {
        network.rules = WriteRules.parse(List.of("map/test OR('Org2MSP.admin', 'Org3MSP.peer')"));
        Peer strict = network.add("strict");
        honest.put("key", "value");
        network.run(Duration.ofSeconds(3));

        assertThat(strict.map()).isEmpty();
        assertThat(strict.refused).extracting(Rejection::reason).contains("forbidden-writer");
        Statement own = Statement.of("map/test", "key", ByteString.EMPTY);
        assertThat(strict.data
                        .write(Scope.EVERYBODY, held -> own)
                        .join()
                        .rejection()
                        .reason())
                .isEqualTo("forbidden-writer");
        assertThatThrownBy(() -> WriteRules.parse(List.of("map/test Org2MSP.admin")))
                .hasMessageContaining("a rule looks like map/routes OR(");
    }

    /** {@code -Ddata.forgeries=1000000} tries more. */
    @Test
    @Tag("full")
    void noForgeryAndNothingOldIsTaken() {
        RandomGenerator random = network.time.newRandom();
        Instant latest = liar.node.wallTime();
        long end = latest.plus(Duration.ofDays(7)).toEpochMilli();
        send(content(liar.identity).setEnd(end).setValue(ByteString.copyFromUtf8("latest")), liar.identity);
        ByteString good = content(honest.identity).setEnd(end).build().toByteString();
        ByteString signature = honest.identity.sign(UnverifiedEntry.signedBytes(good));
        for (long forgery = 0; forgery < Long.getLong("data.forgeries", 2_000); forgery++) {
            byte[] forged = good.concat(signature).toByteArray();
            forged[random.nextInt(forged.length)] ^= (byte) (1 << random.nextInt(8));
            ByteString bytes = ByteString.copyFrom(forged);
            DataEntry entry = DataEntry.newBuilder()
                    .setContent(bytes.substring(0, good.size()))
                    .setSignature(bytes.substring(good.size()))
                    .build();
            send(entry, honest.identity);
            long old = Version.at(latest.minusSeconds(1 + random.nextInt(1_000_000)));
            send(content(liar.identity).setVersion(old), liar.identity);
        }

        assertThat(honest.map()).containsExactly(Map.entry("key", "latest"));
        assertThat(honest.store().size()).isEqualTo(1);
    }
}
