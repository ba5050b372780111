package dev.grapevine.devnet;

import dev.grapevine.devnet.layout.MemberSpec;
import dev.grapevine.proto.api.PublicApi;

/**
 * An organisation for a {@link DevNetwork}. The object is immutable, so each {@code with} method returns a changed copy. Every method throws an
 * {@link IllegalArgumentException} if its argument is invalid.
 */
@PublicApi
public final class DevOrganisation {
    private final MemberSpec spec;

    private DevOrganisation(MemberSpec spec) {
        this.spec = spec;
    }

    /** Describes an organisation with one peer. {@code Bank} gets the MSP ID {@code BankMSP} and the domain {@code bank.example.com}. */
    public static DevOrganisation named(String name) {
        return new DevOrganisation(MemberSpec.named(name));
    }

    public DevOrganisation withMspId(String mspId) {
        return new DevOrganisation(new MemberSpec(spec.name(), mspId, spec.domain(), spec.peers()));
    }

    /** Sets the domain, which names the organisation's directory and ends the names of its peers and users. */
    public DevOrganisation withDomain(String domain) {
        return new DevOrganisation(new MemberSpec(spec.name(), spec.mspId(), domain, spec.peers()));
    }

    /** Sets the number of peers, from 1 to 5. Each peer runs its own process of each contract. */
    public DevOrganisation withPeers(int peers) {
        return new DevOrganisation(new MemberSpec(spec.name(), spec.mspId(), spec.domain(), peers));
    }

    MemberSpec spec() {
        return spec;
    }
}
