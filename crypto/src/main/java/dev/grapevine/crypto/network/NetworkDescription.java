package dev.grapevine.crypto.network;

import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.OrganisationSpec;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The organisations of a network. Its keys and the profiles of its channels follow from them.
 *
 * @param ordering the organisation of the orderer
 * @param organisations the organisations of the peers
 */
public record NetworkDescription(Organisation ordering, List<Organisation> organisations) {
    public NetworkDescription {
        organisations = List.copyOf(organisations);
    }

    /**
     * Describes {@code Org1} and further numbered organisations in the domain {@code local}, without endpoints.
     *
     * @param base the directory for all keys, in cryptogen's layout
     * @param peers the number of peers in each organisation
     */
    public static NetworkDescription local(Path base, int organisations, int peers) {
        return new NetworkDescription(
                Organisation.of(OrganisationSpec.orderers("Orderer", "orderer.local", 1), base),
                IntStream.rangeClosed(1, organisations)
                        .mapToObj(number -> OrganisationSpec.peers("Org" + number, "org" + number + ".local", peers))
                        .map(spec -> Organisation.of(spec, base))
                        .toList());
    }

    public NetworkDescription withOrderers(Endpoint... endpoints) {
        return new NetworkDescription(ordering.withEndpoints(endpoints), organisations);
    }

    public NetworkDescription withAnchorPeers(int organisation, Endpoint... endpoints) {
        List<Organisation> changed = new ArrayList<>(organisations);
        changed.set(organisation - 1, organisation(organisation).withEndpoints(endpoints));
        return new NetworkDescription(ordering, changed);
    }

    /** Returns an organisation of peers; the first has the number 1, as in {@code Org1}. */
    public Organisation organisation(int number) {
        return organisations.get(number - 1);
    }

    public MemberFiles orderer() {
        return ordering.node(0);
    }

    public MemberFiles peer(int organisation, int number) {
        return organisation(organisation).node(number);
    }

    public MemberFiles user(int organisation, String name) {
        return organisation(organisation).user(name);
    }

    /** Generates the keys and certificates of all organisations, in place of any that exist. */
    public void generate() throws IOException {
        ordering.generateInto(ordering.directory());
        for (Organisation organisation : organisations) {
            organisation.generateInto(organisation.directory());
        }
    }

    /** Returns the profile of a channel of all organisations, with the MSPs that their directories have now. */
    public ChannelProfile profile(ChannelId channel) throws IOException {
        List<ChannelProfile.Organisation> members = new ArrayList<>();
        for (Organisation each : organisations) {
            members.add(
                    new ChannelProfile.Organisation(each.mspId().name(), each.readMsp(), each.endpoints(), List.of()));
        }
        List<String> orderers =
                ordering.endpoints().stream().map(Endpoint::toString).toList();
        return ChannelProfile.of(
                channel,
                members,
                List.of(new ChannelProfile.Organisation("OrdererOrg", ordering.readMsp(), List.of(), orderers)),
                Instant.now());
    }
}
