package dev.grapevine.interop.update;

import static dev.grapevine.crypto.generate.ConfigEdits.all;
import static dev.grapevine.crypto.generate.ConfigEdits.in;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.console.Input;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.generate.BftEdits;
import dev.grapevine.crypto.generate.ChangingOrganisation;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.GoRelease;
import dev.grapevine.interop.lab.Organisation;
import dev.grapevine.interop.update.FieldMutations.Mutation;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.orderer.BatchTimeout;
import org.hyperledger.fabric.protos.peer.ACLs;
import org.hyperledger.fabric.protos.peer.APIResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Mutates every field of a real configuration. The orderers must refuse what {@code channel check-update} calls invalid, and a channel must
 * survive what it calls OK: after a restart of all nodes, a Go peer and a Grapevine peer commit a transaction and serve each resource, and the
 * channel takes one more update. A seed chooses a field, and tries its mutations in a random order until the check passes one.
 *
 * <p>{@code -Dupdates=300} sets the number of seeds, {@code -Dupdates.first=17} the first, and {@code -Dupdates.fields=REGEX} the fields.
 */
@FabricScenario
class UpdateSurvivalTest {
    private static final int CHANNELS_AT_ONCE = 40;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private static Proving nodes;
    private static int created;

    private final List<String> failures = new ArrayList<>();
    private final Map<String, Integer> results = new TreeMap<>();

    /** An update that is to be tried. It changes {@code from}, by a step that is correct in itself and then by a mutation. */
    private record Trial(ConfigGroup from, Mutation mutation) {}

    @BeforeAll
    static void start() {
        nodes = new Proving();
    }

    @AfterAll
    static void stop() {
        if (nodes != null) {
            nodes.close();
        }
    }

    @Test
    void aChannelSurvivesEachUpdateThatTheCheckPasses() throws IOException {
        ConfigGroup usual = usual();
        boolean isRaft = nodes.network.ordering().names().size() == 3;
        List<Trial> passed = new ArrayList<>(routine(usual, isRaft));
        passed.addAll(draw("", usual, usual, Integer.getInteger("updates", 12), ""));
        if (isRaft && nodes.network.isFabric3()) {
            ConfigGroup paused = all(List.of(ConfigEdits.capability("V3_0"), ConfigEdits.maintenance()))
                    .apply(usual);
            ConfigGroup switched = BftEdits.switchFromRaft("OrdererMSP", nodes.ofOrderers("msp/signcerts/*-cert.pem"))
                    .apply(paused);
            passed.add(harmless(paused, "the switch to BFT", old -> switched));
            passed.addAll(draw(
                    "the switch to BFT with ",
                    paused,
                    switched,
                    Integer.getInteger("updates", 12) / 3,
                    "/Orderer/(ConsensusType|Orderers|Batch|BlockValidation).*"));
        }
        for (List<Trial> batch : Lists.partition(passed, CHANNELS_AT_ONCE)) {
            survive(batch);
        }
        System.out.println("Updates by their forecast: " + results + "; on the network: " + passed.size());
        assertThat(failures).isEmpty();
    }

    private static ConfigGroup usual() {
        ACLs.Builder acls = ACLs.newBuilder();
        List.of("event/Block", "peer/Propose")
                .forEach(resource -> acls.putAcls(
                        resource,
                        APIResource.newBuilder().setPolicyRef("Writers").build()));
        return all(List.of(
                        in(
                                "Orderer",
                                ConfigEdits.value(
                                        "BatchTimeout",
                                        BatchTimeout.parser(),
                                        old -> old.toBuilder()
                                                .setTimeout("50ms")
                                                .build())),
                        in(
                                "Application",
                                group -> group.toBuilder()
                                        .putValues(
                                                "ACLs",
                                                ConfigValue.newBuilder()
                                                        .setModPolicy("Admins")
                                                        .setValue(acls.build().toByteString())
                                                        .build())
                                        .build())))
                .apply(ChannelConfig.ofBlock(Input.block(nodes.network.genesis()), SignatureProvider.bouncyCastle())
                        .value()
                        .message()
                        .getChannelGroup());
    }

    private List<Trial> routine(ConfigGroup usual, boolean isRaft) throws IOException {
        return List.of(
                harmless(usual, "maintenance mode", ConfigEdits.maintenance()),
                harmless(usual, "an admission", new ChangingOrganisation("Newcomer").joins()),
                harmless(usual, "another anchor peer", ConfigEdits.anchors("Org1", List.of(17171))),
                harmless(usual, "larger blocks", ConfigEdits.batchBytes(20 << 20)),
                harmless(
                        usual,
                        "another option",
                        isRaft
                                ? ConfigEdits.raft(
                                        raft -> raft.getOptionsBuilder().setTickInterval("200ms"))
                                : BftEdits.options(options -> options.setRequestPoolSize(500))),
                harmless(
                        usual,
                        "a consenter less",
                        isRaft
                                ? ConfigEdits.raft(raft -> raft.removeConsenters(2))
                                : BftEdits.consenters(mapping -> mapping.removeConsenterMapping(3))));
    }

    private Trial harmless(ConfigGroup from, String name, UnaryOperator<ConfigGroup> edit) throws IOException {
        TrialChannel channel = new TrialChannel(nodes, "harmless", from);
        JsonNode forecast = forecast(channel.genesisFile(), channel.update(edit.apply(from)));
        assertThat(forecast.get("result").asText()).as("%s: %s", name, forecast).isEqualTo("ok");
        return new Trial(from, new Mutation(name, () -> edit.apply(from)));
    }

    /** Returns the mutations that the check passes. The orderers get each one that it calls invalid, which must leave the channel unchanged. */
    private List<Trial> draw(String label, ConfigGroup from, ConfigGroup mutated, int seeds, String fieldPattern)
            throws IOException {
        Map<String, List<Mutation>> mutations = FieldMutations.of(mutated, new FieldValues(certificates()));
        List<String> fields = new ArrayList<>(mutations.keySet());
        fields.removeIf(field -> !(fieldPattern.isEmpty() || field.matches(fieldPattern))
                || !field.matches(System.getProperty("updates.fields", ".*")));
        Collections.shuffle(fields, new Random(0));
        System.out.println(label + fields.size() + " fields");
        List<Trial> passed = new ArrayList<>();
        TrialChannel channel = orderedChannel(from);
        int first = Integer.getInteger("updates.first", 0);
        for (int seed = first; seed < first + seeds && !fields.isEmpty(); seed++) {
            List<Mutation> untried = mutations.get(fields.get(seed % fields.size()));
            Collections.shuffle(untried, new Random(new SplittableRandom(seed).nextLong()));
            for (String result = ""; !result.equals("ok") && !untried.isEmpty(); ) {
                Mutation drawn = untried.removeLast();
                Mutation mutation = new Mutation("seed " + seed + ", " + label + drawn, () -> withPolicy(drawn));
                Envelope update = channel.update(mutation.result().get());
                JsonNode forecast = forecast(channel.genesisFile(), update);
                result = forecast.get("result").asText();
                results.merge(result, 1, Integer::sum);
                if (result.equals("ok")) {
                    passed.add(new Trial(from, mutation));
                } else if (result.equals("invalid") && isTaken(channel, update)) {
                    fail(mutation + " is taken by the orderers, against " + forecast.get("reason") + ": "
                            + channel.lastAnswer());
                    channel = orderedChannel(from);
                }
            }
        }
        return passed;
    }

    /** BFT orderers refuse any change of the mapping that the policy does not follow, which would hide all other rules. */
    private static ConfigGroup withPolicy(Mutation mutation) {
        ConfigGroup result = mutation.result().get();
        return mutation.name().startsWith("/Orderer/Orderers.value.consenter_mapping")
                ? BftEdits.blockValidation().apply(result)
                : result;
    }

    private static SortedMap<String, ByteString> certificates() {
        Organisation org2 = nodes.network.peer0OfOrg2().organisation();
        return new TreeMap<>(Map.of(
                "Org2's CA", Input.read(org2.folder().resolve("ca/ca.org2.lab-cert.pem")),
                "the orderers' TLS CA", Input.read(nodes.network.orderers().tlsAuthority()),
                "Org2's client", Input.read(org2.user("User1").resolve("msp/signcerts/User1@org2.lab-cert.pem")),
                "the first orderer's identity",
                        nodes.ofOrderers("msp/signcerts/*-cert.pem").getFirst(),
                "the spare orderer's identity",
                        Input.read(nodes.network
                                .orderers()
                                .folder()
                                .resolve("orderers/orderer4.orderer.lab/msp/signcerts/orderer4.orderer.lab-cert.pem")),
                "the spare orderer's TLS certificate",
                        Input.read(nodes.network
                                .orderers()
                                .folder()
                                .resolve("orderers/orderer4.orderer.lab/tls/server.crt"))));
    }

    private static TrialChannel orderedChannel(ConfigGroup from) throws IOException {
        TrialChannel channel = new TrialChannel(nodes, "trial" + created++, from);
        channel.joinOrderers();
        return channel;
    }

    private static boolean isTaken(TrialChannel channel, Envelope update) {
        AtomicReference<Optional<Boolean>> answer = new AtomicReference<>();
        // An orderer that never answers has not refused, so the caller reports that too.
        return !Await.within(
                        Duration.ofMinutes(1),
                        () -> answer.updateAndGet(old -> channel.offer(update)).isPresent())
                || answer.get().orElseThrow();
    }

    private JsonNode forecast(Path configBlock, Envelope update) throws IOException {
        Path file = Files.write(nodes.network.folder().resolve("update.pb"), update.toByteArray());
        CommandRun run = CommandRun.of(
                "channel",
                "check-update",
                file.toString(),
                "--json",
                "--config-block=" + configBlock,
                "--fabric-release=" + GoRelease.given());
        if (run.out().isEmpty()) {
            fail("the check has failed: " + run.err());
            return JsonNodeFactory.instance.objectNode().put("result", "failed");
        }
        return run.json();
    }

    /** A long run goes on after a failure, and shows it at once. */
    private void fail(String text) {
        failures.add(text);
        System.out.println("FAILED: " + text);
    }

    private void survive(List<Trial> batch) throws IOException {
        nodes.clear();
        Map<TrialChannel, Mutation> alive = new LinkedHashMap<>();
        for (Trial trial : batch) {
            TrialChannel channel = orderedChannel(trial.from());
            channel.joinPeers();
            alive.put(channel, trial.mutation());
        }
        Map<TrialChannel, Mutation> all = Map.copyOf(alive);
        demand(
                alive,
                "the orderers commit the update",
                channel -> channel.commits(1, old -> all.get(channel).result().get()));
        nodes.restartOrderers();
        demand(
                alive,
                "maintenance mode ends",
                channel -> !channel.isInMaintenance() || channel.commits(2, BftEdits.endOfMaintenance()));
        nodes.restartPeers();
        demand(alive, "both peers commit a transaction", TrialChannel::commitsTransaction);
        demand(alive, "each resource is served", TrialChannel::servesEachResource);
        // The probe must be able to fail. The first routine update leaves all policies alone, and they do not admit the
        // orderers' administrator.
        alive.keySet().stream()
                .filter(channel -> all.get(channel).name().equals("maintenance mode"))
                .forEach(channel ->
                        nodes.peers.forEach(peer -> assertThat(channel.served(peer, nodes.admins.subList(0, 1)))
                                .as(peer.name())
                                .isEmpty()));
        Map<TrialChannel, Long> next = Maps.toMap(alive.keySet(), channel -> channel.sequence() + 1);
        demand(
                alive,
                "the orderers commit a further update",
                channel -> channel.commits(next.get(channel), TrialChannel.furtherChange()));
        demand(alive, "both peers commit the further update", TrialChannel::peersHaveTheConfiguration);
    }

    /** Repeats a step until each channel has done it, and gives up those that have not. */
    private void demand(Map<TrialChannel, Mutation> alive, String step, Predicate<TrialChannel> isDone) {
        List<TrialChannel> waiting = new ArrayList<>(alive.keySet());
        System.out.println(LocalTime.now(ZoneOffset.UTC) + " waiting until " + step);
        boolean _ = Await.within(PATIENCE, () -> {
            waiting.removeIf(isDone);
            return waiting.isEmpty();
        });
        for (TrialChannel channel : waiting) {
            fail(alive.remove(channel) + " is OK, but on " + channel.id + " it is not true that " + step + ": "
                    + channel.lastAnswer());
        }
    }
}
