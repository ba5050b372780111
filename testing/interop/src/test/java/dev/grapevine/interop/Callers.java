package dev.grapevine.interop;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.DiscoveryClient;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.interop.lab.Organisation;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.hyperledger.fabric.protos.orderer.SeekNewest;
import org.hyperledger.fabric.protos.orderer.SeekPosition;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.hyperledger.fabric.protos.peer.DeliverResponse;

/** Calls to one peer in all sorts of names; each gives the answer, or the reason why there is none. */
record Callers(FabricNetwork network, LabPeer peer) {
    private static final long PATIENCE_SECONDS = 30;

    SigningIdentity user(Organisation organisation, String name) {
        return organisation.identity(organisation.user(name).resolve("msp"));
    }

    String join(SigningIdentity caller) {
        return call(caller, connection -> {
            try {
                new PeerClient(connection).join(ByteString.copyFrom(Files.readAllBytes(network.genesis())));
                return "joined";
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    String list(SigningIdentity caller) {
        return call(caller, connection -> new PeerClient(connection).channels().toString());
    }

    String height(SigningIdentity caller) {
        return call(
                caller,
                connection -> Long.toString(
                        new PeerClient(connection).info(FabricNetwork.CHANNEL).getHeight()));
    }

    /** Asks for the newest block as those who listen to block events do. */
    String fetch(SigningIdentity caller) {
        SeekPosition newest = SeekPosition.newBuilder()
                .setNewest(SeekNewest.getDefaultInstance())
                .build();
        ByteString seek =
                SeekInfo.newBuilder().setStart(newest).setStop(newest).build().toByteString();
        return call(caller, connection -> {
            FirstAnswer answer = new FirstAnswer();
            DeliverGrpc.newStub(connection.channel())
                    .deliver(answer)
                    .onNext(connection.envelope(HeaderType.DELIVER_SEEK_INFO, FabricNetwork.CHANNEL, seek));
            DeliverResponse first =
                    answer.get().orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
            return first.hasBlock()
                    ? "block " + first.getBlock().getHeader()
                    : first.getStatus().name();
        });
    }

    private record FirstAnswer(CompletableFuture<DeliverResponse> get) implements StreamObserver<DeliverResponse> {
        FirstAnswer() {
            this(new CompletableFuture<>());
        }

        @Override
        public void onNext(DeliverResponse response) {
            get.complete(response);
        }

        @Override
        public void onError(Throwable failure) {
            get.completeExceptionally(failure);
        }

        @Override
        public void onCompleted() {
            get.completeExceptionally(new AssertionError("no answer"));
        }
    }

    String discover(SigningIdentity caller) {
        return call(
                caller,
                connection -> new DiscoveryClient(connection)
                        .peers(FabricNetwork.CHANNEL)
                        .toString());
    }

    private String call(SigningIdentity caller, Function<Connection, String> call) {
        try (Connection connection = Connection.open(
                peer.address(), caller, new TlsFiles(peer.organisation().tlsAuthority(), null, null))) {
            return call.apply(connection);
        } catch (CommandFailure e) {
            return String.valueOf(e.getMessage());
        }
    }
}
