package dev.grapevine.devnet.layout;

import com.google.common.base.Preconditions;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The settings of one organisation of peers.
 *
 * @param domain names the organisation's directory, and ends the names of its peers and users
 */
public record MemberSpec(String name, String mspId, String domain, int peers) {
    public static final int MAX_PEERS = 5;

    private static final Pattern NAME = Pattern.compile("(?!(?i:orderer)$)[A-Za-z][A-Za-z0-9]{0,29}");

    /** The MSP ID also names the organisation's group in a channel's configuration, which allows no other characters. */
    private static final Pattern MSP_ID = Pattern.compile("(?!OrdererMSP$)[A-Za-z0-9][A-Za-z0-9.-]{0,63}");

    private static final Pattern DOMAIN = Pattern.compile("(?=.{1,100}$)[A-Za-z0-9][\\w-]*(\\.[A-Za-z0-9][\\w-]*)*");

    /** @throws IllegalArgumentException if a setting is invalid */
    public MemberSpec {
        Preconditions.checkArgument(
                NAME.matcher(name).matches(),
                "'%s' is not a valid organisation; use up to 30 letters and digits, such as Org3, but not Orderer",
                name);
        Preconditions.checkArgument(
                MSP_ID.matcher(mspId).matches(),
                "'%s' is not a valid MSP ID; use up to 64 letters, digits, dots and hyphens, but not OrdererMSP",
                mspId);
        requireDomain(domain);
        Preconditions.checkArgument(
                peers >= 1 && peers <= MAX_PEERS,
                "%s peers are not possible; an organisation has 1 to %s",
                peers,
                MAX_PEERS);
    }

    /** Describes an organisation as {@code test-network} would. */
    public static MemberSpec named(String name) {
        return new MemberSpec(name, name + "MSP", name.toLowerCase(Locale.ROOT) + "." + Topology.DOMAIN, 1);
    }

    static void requireDomain(String domain) {
        Preconditions.checkArgument(
                DOMAIN.matcher(domain).matches(),
                "'%s' is not a valid domain; write it like org1.example.com, with up to 100 characters",
                domain);
    }
}
