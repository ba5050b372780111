package dev.grapevine.devnet.contract;

import com.google.common.base.Joiner;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.server.Registration;
import dev.grapevine.devnet.layout.OrganisationPeer;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** The place of a process that the developer starts, stops and starts again in a debugger. */
final class DebuggedProcess {
    private final ContractHost host;
    private final String name;
    private final OrganisationPeer peer;
    private final PackageId id;
    private CompletableFuture<ChaincodeStream> stream;

    DebuggedProcess(ContractHost host, String name, OrganisationPeer peer) throws IOException {
        this.host = host;
        this.name = name;
        this.peer = peer;
        this.id = new PackageId(name + ":" + ContractSpec.VERSION);
        Registration first = host.server().expect(id);
        this.stream = first.ready();
        host.output()
                .accept(name + ": start the process of " + peer
                        + " in your debugger; its proposals wait until then"
                        + "\n  variables: "
                        + Joiner.on(' ').withKeyValueSeparator('=').join(ContractProcess.variables(id, peer))
                        + "\n  argument:  " + ContractProcess.addressOption(first));
        follow(stream);
    }

    boolean serves(OrganisationPeer other) {
        return peer.equals(other);
    }

    /** Completes when the developer's process is connected. */
    synchronized CompletableFuture<ChaincodeStream> stream() {
        if (stream.handle((open, failure) -> open != null && !open.isOpen()).getNow(false)) {
            try {
                stream = host.server().expect(id).ready();
                host.output().accept(name + ": the process in your debugger has disconnected");
                follow(stream);
            } catch (IOException networkStopped) {
                stream = CompletableFuture.failedFuture(networkStopped);
            }
        }
        return stream;
    }

    /** The next process must be expected before any proposal asks for it, or it would be refused. */
    private void follow(CompletableFuture<ChaincodeStream> expected) {
        CompletableFuture<?> unused = expected.thenComposeAsync(
                        open -> {
                            host.output().accept(name + ": the process in your debugger has connected");
                            return open.ended();
                        },
                        host.threads())
                .thenComposeAsync(reason -> stream(), host.threads());
    }
}
