package dev.grapevine.devnet.layout;

import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.proto.Endpoint;
import java.util.List;
import java.util.stream.IntStream;

/** One of an organisation's peers. The first has the number 0, and is the anchor peer. */
public record OrganisationPeer(Organisation organisation, int number) {
    public static List<OrganisationPeer> allOf(Organisation organisation) {
        return IntStream.range(0, organisation.endpoints().size())
                .mapToObj(number -> new OrganisationPeer(organisation, number))
                .toList();
    }

    public MemberFiles files() {
        return organisation.node(number);
    }

    /** Returns the address for clients on this machine. */
    public Endpoint endpoint() {
        return organisation.endpoints().get(number);
    }

    /** Returns {@code Org1} for an organisation's only peer, and otherwise a name like {@code peer1.Org1}. */
    @Override
    public String toString() {
        return organisation.endpoints().size() == 1 ? organisation.name() : "peer" + number + "." + organisation.name();
    }
}
