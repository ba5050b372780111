package dev.grapevine.laboratory.bench.network;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.crypto.config.OrdererSection.BatchLimits;
import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.laboratory.bench.LoadChaincode;
import dev.grapevine.laboratory.bench.MeasuredPeer;
import dev.grapevine.laboratory.bench.ValidChains;
import dev.grapevine.laboratory.bench.processes.Await;
import dev.grapevine.laboratory.bench.processes.Deployment;
import dev.grapevine.laboratory.bench.processes.Linux;
import dev.grapevine.laboratory.bench.processes.Mode;
import dev.grapevine.laboratory.bench.processes.Namespaces;
import dev.grapevine.laboratory.bench.processes.Orderers;
import dev.grapevine.laboratory.bench.processes.RunOptions;
import dev.grapevine.laboratory.bench.processes.Sites;
import dev.grapevine.laboratory.bench.processes.Testbed;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The network of one mode, on the loopback interface or at two sites: an orderer, the peers of each organisation, and the chaincode service in this process. */
final class Consortium implements AutoCloseable {
    static final BatchLimits BATCH = new BatchLimits(100, 10 << 20, 2 << 20, Duration.ofMillis(500));
    private static final int VALUE_BYTES = 250;
    private static final Duration INTERVAL = Duration.ofMillis(100);

    private final int organisations;
    private final ValidChains chain;
    private final Orderers.Running orderer;
    private final LoadChaincode chaincode;
    private final List<GatewayPeer> peers = new ArrayList<>();
    private List<AsyncGateway> gateways = List.of();

    Consortium(Path directory, Mode mode, RunOptions programs, Schedule schedule, Optional<Namespaces> sites)
            throws IOException {
        Endpoint ordering = new Endpoint(sites.isPresent() ? Sites.ORDERER : "127.0.0.1", Ports.free());
        List<MeasuredPeer.Place> places = new ArrayList<>();
        organisations = schedule.organisations;
        while (places.size() < schedule.peers()) {
            int number = places.size() / organisations;
            places.add(sites.isPresent() ? sites.get().place(places.size(), number) : MeasuredPeer.Place.local(number));
        }
        // Go peers that dial each other at once across a line never meet, so the far organisations have no anchor
        // peers.
        int anchors = sites.isPresent() ? Sites.near(organisations) : organisations;
        chain = generate(directory.resolve("keys"), ordering, places.subList(0, anchors), schedule);
        for (MeasuredPeer.Place place : places) {
            MeasuredPeer.Place sibling = places.get((peers.size() + organisations) % places.size());
            List<String> prefix =
                    sites.map(each -> each.inside(peers.size(), List.of())).orElse(List.of());
            peers.add(new GatewayPeer(
                    chain,
                    peers.size() % organisations + 1,
                    place,
                    prefix,
                    mode,
                    programs.goPeer(),
                    schedule.variables(sibling)));
        }
        orderer = Orderers.start(programs.goOrderer(), chain, ordering, directory.resolve("orderer"));
        chaincode = new LoadChaincode(
                new LoadChaincode.Writes(1, VALUE_BYTES, VALUE_BYTES),
                new Endpoint(sites.isPresent() ? Namespaces.HUB : "127.0.0.1", Ports.free()));
    }

    private static ValidChains generate(
            Path keys, Endpoint ordering, List<MeasuredPeer.Place> anchors, Schedule schedule) throws IOException {
        NetworkDescription network = NetworkDescription.local(
                        keys, schedule.organisations, schedule.peersPerOrganisation())
                .withOrderers(ordering);
        for (int index = 0; index < anchors.size(); index++) {
            MeasuredPeer.Place anchor = anchors.get(index);
            network = network.withAnchorPeers(index + 1, new Endpoint(anchor.host(), anchor.port()));
        }
        network.generate();
        ChannelProfile channel = network.profile(ValidChains.FIRST)
                .withConsensusMetadata(Testbed.raft(ordering, Testbed.certify(network.orderer(), ordering.host())))
                .withBatch(BATCH);
        ValidChains generated = new ValidChains(keys, network);
        Files.write(
                generated.genesis(ValidChains.FIRST), GenesisBlock.of(channel).toByteArray());
        return generated;
    }

    /** Starts the peers and deploys the chaincode. */
    void deploy() {
        startPeers();
        Deployment deployment = new Deployment(chain, chaincode);
        peers.forEach(peer -> deployment.join(peer::connectAsAdmin));
        deployment.define(
                peers.stream()
                        .limit(organisations)
                        .<Supplier<Connection>>map(peer -> peer::connectAsAdmin)
                        .toList(),
                peers.size() - 1);
        awaitService();
    }

    /** Restarts all peers, and returns the time from their start until a transaction has been committed through each. */
    Duration restart() {
        stopPeers();
        long start = System.nanoTime();
        startPeers();
        awaitService();
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private void startPeers() {
        peers.forEach(peer -> peer.process().start());
        peers.forEach(GatewayPeer::awaitPort);
        gateways = IntStream.range(0, peers.size())
                .mapToObj(index -> new AsyncGateway(
                        peers.get(index).connect("User1"),
                        peers.get((index + 1) % peers.size()).mspId()))
                .toList();
    }

    private void awaitService() {
        Await.until("the peers commit no transaction", INTERVAL, () -> {
            peers.forEach(GatewayPeer::requireAlive);
            return CompletableFuture.allOf(gateways.stream()
                            .map(gateway -> Workload.ASSETS.start(gateway, 0))
                            .toArray(CompletableFuture<?>[]::new))
                    .handle((done, failure) -> failure == null)
                    .join();
        });
    }

    /** Waits until all peers have the same chain. */
    void awaitAgreement() {
        Await.until(
                "the peers' chains differ",
                INTERVAL,
                () -> peers.stream().map(GatewayPeer::chain).distinct().count() == 1);
    }

    /** Returns the first peers of all organisations, and then their second ones. */
    List<GatewayPeer> peers() {
        return peers;
    }

    GatewayPeer firstPeer() {
        return peers.get(0);
    }

    List<AsyncGateway> gateways() {
        return gateways;
    }

    /** Returns the CPU time of each process so far. That of the clients includes the chaincode and the development orderer. */
    Map<String, Duration> cpuTimes() {
        peers.forEach(GatewayPeer::requireAlive);
        Map<String, Duration> times = new LinkedHashMap<>();
        for (int index = 0; index < peers.size(); index++) {
            times.put("peer" + (index + 1), cpuTime(peers.get(index).process().handle()));
        }
        orderer.process().ifPresent(process -> times.put("orderer", cpuTime(process)));
        times.put("clients", cpuTime(ProcessHandle.current()));
        return times;
    }

    private static Duration cpuTime(ProcessHandle process) {
        return process.info()
                .totalCpuDuration()
                .orElseThrow(() -> new CommandFailure("the process " + process.pid() + " has exited"));
    }

    double mebibytesPerPeer() {
        return peers.stream()
                .mapToDouble(peer -> Linux.anonymousMebibytes(peer.process().handle()))
                .average()
                .orElseThrow();
    }

    private void stopPeers() {
        gateways.forEach(gateway -> gateway.connection().close());
        gateways = List.of();
        peers.forEach(peer -> peer.process().stop());
    }

    @Override
    public void close() {
        stopPeers();
        chaincode.close();
        orderer.close();
    }
}
