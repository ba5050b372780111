package dev.grapevine.fuzzing;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.crypto.generate.CryptoConfig;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.data.Scope;
import dev.grapevine.discovery.store.MembershipSnapshotStore.SavedMember;
import dev.grapevine.node.config.ConfigurationException;
import dev.grapevine.node.storage.FileDataStorage;
import dev.grapevine.node.storage.FileIncarnationStore;
import dev.grapevine.node.storage.FileMembershipSnapshot;
import dev.grapevine.peer.config.CoreYaml;
import dev.grapevine.proto.extension.DataEntries;
import dev.grapevine.proto.extension.LeaseVotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Files that somebody else has written, or a disk has spoiled: what they hold may be refused, in the ways that are documented. */
final class LocalFiles {
    private LocalFiles() {}

    private static Path folder() throws IOException {
        Path folder = Files.createTempDirectory("fuzzing");
        folder.toFile().deleteOnExit();
        return folder;
    }

    private static Path write(Path file, ByteString content) throws IOException {
        file.toFile().deleteOnExit();
        return Files.write(file, content.toByteArray());
    }

    /** The peers that a node remembers over a restart. */
    static Target peers() throws IOException {
        Path file = folder().resolve("peers");
        FileMembershipSnapshot store = new FileMembershipSnapshot(file);
        store.save(List.of(new SavedMember(GossipSeeds.all().get(0), "sender.org1:7051")));
        ByteString saved = ByteString.copyFrom(Files.readAllBytes(file));
        return new Target(List.of(saved), input -> {
            write(file, input);
            if (!store.load().isEmpty()) {
                var unused = new LoneNode(store);
            }
        });
    }

    /** The data that members have shared, and the votes of this node. */
    static Target sharedData() throws IOException {
        Path folder = folder();
        FileDataStorage storage = new FileDataStorage(folder);
        storage.save(
                Scope.EVERYBODY,
                List.of(DataEntries.newBuilder().setScope("everybody").build()));
        storage.saveVotes(LeaseVotes.newBuilder().setFloor(1).build());
        List<Path> files;
        try (Stream<Path> saved = Files.list(folder)) {
            files = saved.toList();
        }
        List<ByteString> seeds = new ArrayList<>();
        for (Path file : files) {
            seeds.add(ByteString.copyFrom(Files.readAllBytes(file)));
        }
        return new Target(seeds, input -> {
            for (Path file : files) {
                write(file, input);
            }
            var unused = storage.load(Scope.EVERYBODY);
            try {
                var unusedVotes = storage.loadVotes();
            } catch (IOException refused) {
                // As documented: the node does not vote.
            }
        });
    }

    static Target incarnation() throws IOException {
        Path file = folder().resolve("incarnation");
        return new Target(List.of(ByteString.copyFromUtf8("1795262400000000000\n")), input -> {
            write(file, input);
            try {
                var unused = new FileIncarnationStore(file).last();
            } catch (IllegalStateException refused) {
                // As documented: the node must not start.
            }
        });
    }

    static Target coreYaml() throws IOException {
        Path file = folder().resolve("core.yaml");
        String yaml = """
            peer:
              address: peer0.org1.example:7051
              localMspId: Org1MSP
              tls: {enabled: false}
              maxRecvMsgSize: 100MB
              gossip: {bootstrap: [a:1, "b:2"], pullInterval: 4s, useLeaderElection: true}
              deliveryclient:
                addressOverrides: [{from: a:1, to: b:2, caCertsFile: ca.pem}]
            operations: {listenAddress: "127.0.0.1:9443"}
            """;
        return new Target(List.of(ByteString.copyFromUtf8(yaml)), input -> {
            write(file, input);
            try {
                var unused = CoreYaml.read(file, Map.of());
            } catch (ConfigurationException | IOException refused) {
                // As documented: all faults at once.
            }
        });
    }

    static Target cryptoConfigYaml() {
        String yaml = """
            PeerOrgs:
              - Name: Org1
                Domain: org1.example
                EnableNodeOUs: true
                Template: {Count: 2, Start: 1, SANS: [localhost]}
                Users: {Count: 1}
            """;
        return new Target(List.of(ByteString.copyFromUtf8(yaml)), input -> {
            try {
                var unused = CryptoConfig.parse(input);
            } catch (IllegalArgumentException refused) {
                // As documented.
            }
        });
    }

    /** A TLS certificate, its key and an authority, each in turn. */
    static Target pem() {
        IssuedCertificate own = MadeNetwork.PEERS.nodes().get(0).tls();
        return new Target(List.of(own.pem(), own.keyPem(), own.pem().concat(own.pem())), input -> {
            for (Target.Reader reader : List.<Target.Reader>of(
                    text -> TlsCredentials.ofPem(text, own.keyPem()),
                    text -> TlsCredentials.ofPem(own.pem(), text),
                    text -> TlsTrust.ofPem(List.of(text)))) {
                try {
                    reader.read(input);
                } catch (IllegalArgumentException refused) {
                    // As documented.
                }
            }
        });
    }

    /** The config.yaml of an MSP folder. */
    static Target mspYaml() throws IOException {
        Path msp = MadeNetwork.PEERS
                .writeTo(folder())
                .resolve("peers")
                .resolve(MadeNetwork.PEERS.nodes().get(0).name())
                .resolve("msp");
        Path yaml = msp.resolve("config.yaml");
        ByteString usual = ByteString.copyFrom(Files.readAllBytes(yaml));
        return new Target(List.of(usual), input -> {
            write(yaml, input);
            var unused = Msp.ofDirectory(msp, MadeNetwork.PEERS.customaryMspId(), MspVersion.V3_0, MadeNetwork.PROVIDER)
                    .toString();
        });
    }
}
