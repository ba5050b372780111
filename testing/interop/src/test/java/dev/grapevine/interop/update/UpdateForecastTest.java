package dev.grapevine.interop.update;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.update.Cast.Actor;
import dev.grapevine.interop.update.SeededEdits.Edit;
import dev.grapevine.interop.update.SeededEdits.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Gives updates to {@code channel check-update} and to a real orderer. The command must predict the orderer's verdict, each identity's rights,
 * the chaincodes for which a Go peer still accepts transactions, and whether the channel can be changed again. {@code -Dupdates=300} sets the
 * number of seeded updates, and {@code -Dupdates.first=17} the first seed.
 */
@FabricScenario
class UpdateForecastTest {
    private static FabricNetwork network;
    private static Cast cast;
    private static SeededEdits edits;
    private static int created;

    /** The channels in use, by whether the peer has joined them. A channel is replaced once an update cannot be undone. */
    private static final Map<Boolean, RealChannel> CHANNELS = new HashMap<>();

    @BeforeAll
    static void start() throws IOException {
        network = FabricNetwork.prepare(
                "update-forecast",
                Map.of(
                        "LAB_GOSSIP", "false",
                        "LAB_STOCK", "false",
                        "LAB_LOGSPEC", "error",
                        "CORE_PEER_GOSSIP_PVTDATA_PULLRETRYTHRESHOLD", "0s",
                        "CORE_PEER_GOSSIP_PVTDATA_RECONCILIATIONENABLED", "false"));
        network.ordering().up();
        network.peer0().start();
        cast = new Cast(network);
        edits = new SeededEdits(cast);
    }

    @AfterAll
    static void stop() {
        if (cast != null) {
            cast.close();
        }
        network.close();
    }

    @Test
    void warnsOfARenewedRootThatLocksTwoOrganisationsOut() throws IOException {
        JsonNode forecast = compare("", List.of(edits.named("Seller root renewed")), false, cast.admins);

        assertThat(forecast.get("changeable").asBoolean()).isFalse();
        assertThat(forecast.get("harm").toString()).contains("all identities of SellerMSP");
    }

    @Test
    void warnsOfTheRemovalOfAnOrganisationThatAChaincodeNeeds() throws IOException {
        JsonNode forecast = compare("", List.of(edits.named("Seller removed")), true, cast.admins);

        assertThat(forecast.get("harm").toString()).contains("the chaincode both", "SellerMSP is not an organisation");
    }

    @Test
    void warnsOfAnOrganisationWithoutAnEndorsementPolicy() throws IOException {
        JsonNode forecast = compare("", List.of(edits.named("Seller no Endorsement")), false, cast.admins);

        assertThat(forecast.get("harm").toString())
                .contains("the chaincode majority", "SellerMSP has no policy Endorsement");
    }

    @Test
    void raisesNoAlarmForRoutineChanges() throws IOException {
        List<Edit> routine = List.of(
                        "admission",
                        "anchor peer",
                        "Seller second root",
                        "Carrier root renewed with its start",
                        "Seller revoked client")
                .stream()
                .map(edits::named)
                .toList();

        assertThat(compare("", routine, true, cast.admins).get("result").asText())
                .isEqualTo("ok");
    }

    @Test
    void predictsSeededUpdates() throws IOException {
        int first = Integer.getInteger("updates.first", 0);
        Map<String, Integer> results = new TreeMap<>();
        for (int seed = first; seed < first + Integer.getInteger("updates", 12); seed++) {
            // The first numbers of Random hardly differ between neighbouring seeds.
            Random random = new Random(new SplittableRandom(seed).nextLong());
            boolean hasCarrier = random.nextInt(3) > 0;
            List<Edit> drawn = edits.draw(random, hasCarrier);
            List<SigningIdentity> signers = new ArrayList<>(cast.admins);
            if (random.nextInt(4) == 0) {
                signers.subList(1, signers.size()).removeIf(signer -> random.nextBoolean());
            }
            JsonNode forecast = compare("seed " + seed, drawn, hasCarrier, signers);
            String outcome = forecast.get("result").asText()
                    + (forecast.path("changeable").asBoolean(true) ? "" : ", locked")
                    + (forecast.path("missing_signatures").isEmpty() ? "" : ", unsigned");
            results.merge(outcome, 1, Integer::sum);
        }
        System.out.println("Updates by their forecast: " + results);
    }

    private static JsonNode compare(String label, List<Edit> drawn, boolean hasCarrier, List<SigningIdentity> signers)
            throws IOException {
        RealChannel channel = channel(drawn.stream().noneMatch(edit -> edit.kind() == Kind.ORDERING), hasCarrier);
        Envelope update = channel.change(
                        ConfigEdits.all(drawn.stream().map(Edit::change).toList()))
                .signedBy(signers);
        JsonNode forecast = forecast(channel, update);
        String context = label + " " + drawn + " " + forecast;
        String result = forecast.get("result").asText();
        Set<String> workedBefore = channel.hasPeer() && result.equals("ok") ? channel.workingChaincodes() : Set.of();

        BroadcastResponse response = channel.update(update);

        assertThat(!result.equals("invalid")
                        && forecast.get("missing_signatures").isEmpty())
                .as("the verdict '%s' on %s", response.getInfo(), context)
                .isEqualTo(response.getStatus() == Status.SUCCESS);
        if (drawn.stream().allMatch(edit -> edit.kind() == Kind.ROUTINE)) {
            assertThat(result).as(context).isEqualTo("ok");
        }
        if (response.getStatus() == Status.SUCCESS) {
            compareRights(channel, forecast, context);
            if (channel.hasPeer()) {
                assertThat(channel.workingChaincodes())
                        .as("the chaincodes of %s", context)
                        .isEqualTo(working(forecast))
                        .containsAll(workedBefore);
            }
            boolean isChangeable = channel.isReadable() && channel.isChangeable();
            if (channel.isReadable() && forecast.hasNonNull("changeable")) {
                assertThat(forecast.get("changeable").asBoolean())
                        .as("the next update after %s", context)
                        .isEqualTo(isChangeable);
            }
            assertThat(isChangeable || !result.equals("ok"))
                    .as("the alarm of %s", context)
                    .isTrue();
        }
        return forecast;
    }

    private static RealChannel channel(boolean hasPeer, boolean hasCarrier) throws IOException {
        if (!CHANNELS.containsKey(hasPeer) || !CHANNELS.get(hasPeer).restore(hasCarrier)) {
            CHANNELS.put(hasPeer, new RealChannel(cast, "channel" + created++, hasPeer));
            assertThat(CHANNELS.get(hasPeer).restore(hasCarrier)).isTrue();
        }
        return CHANNELS.get(hasPeer);
    }

    private static JsonNode forecast(RealChannel channel, Envelope update) throws IOException {
        Path file = Files.write(network.folder().resolve("update.pb"), update.toByteArray());
        List<String> words = new ArrayList<>(List.of("channel", "check-update", file.toString(), "--json"));
        words.addAll(cast.memberOptions);
        if (channel.hasPeer()) {
            words.add("--peer=" + network.peer0().address());
            words.add("--identity=" + network.peer0().organisation().user("Admin"));
            words.add("--msp-id=Org1MSP");
        } else {
            words.add("--config-block="
                    + Files.write(
                            network.folder().resolve("config.block"),
                            channel.configBlock().toByteArray()));
        }
        CommandRun run = CommandRun.of(words.toArray(String[]::new));
        assertThat(run.out()).as(run.err()).isNotEmpty();
        assertThat(run.exitCode())
                .isEqualTo(Map.of("ok", 0, "uncertain", 3)
                        .getOrDefault(run.json().get("result").asText(), 1));
        return run.json();
    }

    private static void compareRights(RealChannel channel, JsonNode forecast, String context) {
        Map<String, Set<String>> predicted = new HashMap<>();
        for (JsonNode identity : forecast.get("identities")) {
            Set<String> rights = new TreeSet<>();
            identity.get("rights_after").forEach(right -> rights.add(right.asText()));
            rights.retainAll(
                    channel.hasPeer()
                            ? Set.of("read_orderers", "read_peers", "write")
                            : Set.of("read_orderers", "write"));
            predicted.put(identity.get("pki_id").asText(), rights);
        }
        for (Actor actor : cast.actors) {
            assertThat(predicted.get(actor.identity().pkiId().hex()))
                    .as("the rights of %s after %s", actor.identity().pkiId().hex(), context)
                    .isEqualTo(channel.rights(actor));
        }
    }

    private static Set<String> working(JsonNode forecast) {
        Set<String> names = new TreeSet<>();
        for (JsonNode chaincode : forecast.get("chaincodes")) {
            if (chaincode.get("works").asBoolean()) {
                names.add(chaincode.get("name").asText());
            }
        }
        return names;
    }
}
