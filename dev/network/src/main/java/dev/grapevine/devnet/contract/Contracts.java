package dev.grapevine.devnet.contract;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import dev.grapevine.chaincode.connection.ChaincodeDialer;
import dev.grapevine.chaincode.conversation.Pings;
import dev.grapevine.chaincode.conversation.Protocol;
import dev.grapevine.chaincode.conversation.StreamListener;
import dev.grapevine.chaincode.conversation.StreamSettings;
import dev.grapevine.chaincode.server.ChaincodeServer;
import dev.grapevine.chaincode.server.ServerSettings;
import dev.grapevine.devnet.build.SourceFiles;
import dev.grapevine.devnet.layout.DataDirectory;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.devnet.runner.PeerSpec;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.node.NodeResources;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** The contracts of a network, with the server that they dial and the threads that load them. */
public final class Contracts implements Closeable {
    /** Brings a changed definition of a contract into force. */
    @FunctionalInterface
    public interface Deployer {
        void deploy(ContractSpec.Definition definition, List<ChannelId> channels) throws IOException;
    }

    private final ContractHost host;
    private final ExecutorService loaders = Executors.newCachedThreadPool(new ThreadFactoryBuilder()
            .setNameFormat("grapevine-contract")
            .setDaemon(true)
            .build());
    private final List<RunningContract> all = new ArrayList<>();
    private final Map<RunningContract, SourceFiles> watched = new LinkedHashMap<>();
    private final List<Future<?>> starts = new ArrayList<>();

    /** @param longestPause how long a debugger may pause a contract */
    public Contracts(
            Layout layout,
            DataDirectory data,
            NodeResources resources,
            Duration longestPause,
            StreamListener listener,
            Consumer<String> output) {
        ServerSettings address =
                new ServerSettings(PeerSpec.LOOPBACK, PeerSpec.LOOPBACK + ":" + layout.chaincodePort(), "", false);
        StreamSettings streams = StreamSettings.of(Protocol.V3, Meters.NONE)
                .withPings(Pings.outlasting(longestPause))
                .withListener(listener);
        ChaincodeServer server =
                new ChaincodeServer(address, "", false, resources.chaincodeNetty(), resources.control(), streams);
        ChaincodeDialer dialer = new ChaincodeDialer(resources.chaincodeNetty(), streams);
        this.host = new ContractHost(layout, data, server, dialer, resources.control(), output);
    }

    /** Begins to build and start a contract, so that this overlaps with the start of the nodes. */
    public void add(ContractSpec spec, boolean reloading) throws IOException {
        RunningContract contract = new RunningContract(host, spec);
        all.add(contract);
        if (reloading) {
            contract.watch().ifPresent(sources -> watched.put(contract, sources));
        }
        starts.add(loaders.submit(() -> {
            contract.start();
            return contract;
        }));
    }

    public List<RunningContract> all() {
        return List.copyOf(all);
    }

    /** Waits until all contracts have connected, and then begins to watch their sources. */
    public void awaitStart(Deployer deployer) throws IOException {
        for (Future<?> start : starts) {
            Outcomes.awaitUnlimited(start);
        }
        watched.forEach((contract, sources) -> loaders.execute(new Reloader(contract, sources, deployer)));
    }

    /** Aborts the builds, and waits until their threads have ended. */
    public void stopLoading() throws IOException {
        loaders.shutdownNow();
        Outcomes.await(loaders::isTerminated, "the builds to stop");
    }

    @Override
    public void close() throws IOException {
        try {
            stopLoading();
        } finally {
            all.forEach(RunningContract::stop);
            host.server().close();
        }
    }
}
