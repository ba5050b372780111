package dev.grapevine.interop.update;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.crypto.generate.ChangingOrganisation;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.Organisation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/**
 * The identities of the comparison. The lab's Org1 runs the Go peer, and no update harms it. The other organisations of peers exist only as
 * keys, with which the test signs and endorses.
 */
final class Cast implements AutoCloseable {
    final ChangingOrganisation seller = new ChangingOrganisation("Seller");
    final ChangingOrganisation carrier = new ChangingOrganisation("Carrier");
    final ChangingOrganisation newcomer = new ChangingOrganisation("Newcomer");
    final List<Actor> actors = new ArrayList<>();
    final List<SigningIdentity> admins = new ArrayList<>();
    final List<SigningIdentity> endorsers = new ArrayList<>();

    /** The options that name the generated identities to the command. */
    final List<String> memberOptions = new ArrayList<>();

    final FabricNetwork network;
    final Actor observer;
    final Actor ordererAdmin;

    /** An identity with its connections. */
    record Actor(SigningIdentity identity, Connection orderer, Connection peer) {}

    Cast(FabricNetwork network) throws IOException {
        this.network = network;
        Organisation own = network.peer0().organisation();
        observer = add(own.admin());
        ordererAdmin = add(network.orderers().admin());
        admins.addAll(List.of(observer.identity(), ordererAdmin.identity()));
        endorsers.add(own.identity(own.peer("peer0").resolve("msp")));
        for (ChangingOrganisation each : List.of(seller, carrier, newcomer)) {
            admins.add(add(each.signer(each.admin())).identity());
            endorsers.add(add(each.signer(each.peer())).identity());
            add(each.signer(each.client()));
        }
    }

    private Actor add(SigningIdentity identity) throws IOException {
        Path file = network.folder().resolve("member" + actors.size() + ".pem");
        Files.write(
                file,
                SerializedIdentity.parseFrom(identity.serialized()).getIdBytes().toByteArray());
        memberOptions.add("--certificate=" + identity.mspId() + "=" + file);
        Actor actor = new Actor(
                identity,
                connect(network.ordering().address("orderer"), identity, network.orderers()),
                connect(network.peer0().address(), identity, network.peer0().organisation()));
        actors.add(actor);
        return actor;
    }

    private static Connection connect(String address, SigningIdentity identity, Organisation server) {
        return Connection.open(address, identity, new TlsFiles(server.tlsAuthority(), null, null));
    }

    @Override
    public void close() {
        for (Actor actor : actors) {
            actor.orderer().close();
            actor.peer().close();
        }
    }
}
