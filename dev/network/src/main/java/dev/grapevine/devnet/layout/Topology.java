package dev.grapevine.devnet.layout;

import com.google.common.base.Preconditions;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.proto.ChannelId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The organisations, channels and users that a network is to have, by their names.
 *
 * @param ordererDomain ends the name of the orderer
 * @param channels the members of each channel; an empty list stands for all organisations
 * @param users the clients in addition to each organisation's {@code Admin} and {@code User1}
 * @param registrars the registrars in addition to each CA's {@code admin}, or that one with another secret
 */
public record Topology(
        List<MemberSpec> members,
        String ordererDomain,
        Map<String, List<String>> channels,
        List<User> users,
        List<Bootstrap> registrars) {
    public static final String DOMAIN = "example.com";
    public static final int MAX_ORGANISATIONS = 10;

    private static final Pattern USER = Pattern.compile("(?!(?i:admin)$)[A-Za-z0-9][A-Za-z0-9_.+@-]{0,63}");

    /**
     * A client with the attributes of its certificate.
     *
     * @param enrolled whether the certificate has Fabric CA's subject, and not cryptogen's
     */
    public record User(String name, String organisation, Map<String, String> attributes, boolean enrolled) {
        public User(String name, String organisation, Map<String, String> attributes) {
            this(name, organisation, attributes, false);
        }

        public String type() {
            return attributes.getOrDefault("hf.Type", "client");
        }

        public String affiliation() {
            return attributes.getOrDefault("hf.Affiliation", "");
        }
    }

    /** A registrar with all rights, as {@code fabric-ca-server start -b} creates it. */
    public record Bootstrap(String name, String organisation, String secret) {
        public Bootstrap {
            Preconditions.checkArgument(
                    name.matches("[^:\\s]{1,64}"),
                    "'%s' is not a valid registrar; use up to 64 characters without colons and spaces",
                    name);
            Preconditions.checkArgument(!secret.isEmpty(), "the registrar %s has no secret", name);
        }
    }

    /** @throws IllegalArgumentException if a name is invalid, repeated or unknown */
    public Topology {
        List<String> organisations = members.stream().map(MemberSpec::name).toList();
        Preconditions.checkArgument(
                !organisations.isEmpty() && organisations.size() <= MAX_ORGANISATIONS,
                "%s organisations are not possible; a network has 1 to %s",
                organisations.size(),
                MAX_ORGANISATIONS);
        requireDistinct("organisation", organisations);
        requireDistinct("MSP ID", members.stream().map(MemberSpec::mspId).toList());
        requireDistinct("domain", members.stream().map(MemberSpec::domain).toList());
        MemberSpec.requireDomain(ordererDomain);
        channels.forEach((channel, names) -> {
            Preconditions.checkArgument(
                    ChannelId.isLegal(channel),
                    "'%s' is not a valid channel; use lower-case letters, digits, dots and hyphens, and begin with a letter",
                    channel);
            names.forEach(member -> requireKnown("organisation", member, organisations));
        });
        for (User user : users) {
            Preconditions.checkArgument(
                    USER.matcher(user.name()).matches(),
                    "'%s' is not a valid user; use up to 64 letters, digits and the characters . - _ + @, but not Admin",
                    user.name());
            requireKnown("organisation", user.organisation(), organisations);
        }
        requireDistinct(
                "user",
                users.stream()
                        .map(user -> user.name() + "@" + user.organisation())
                        .toList());
        registrars.forEach(each -> requireKnown("organisation", each.organisation(), organisations));
        requireDistinct(
                "registrar",
                registrars.stream()
                        .map(each -> each.name() + "@" + each.organisation())
                        .toList());
    }

    public Topology(
            List<MemberSpec> members, String ordererDomain, Map<String, List<String>> channels, List<User> users) {
        this(members, ordererDomain, channels, users, List.of());
    }

    /** Describes a network whose organisations have the settings of {@code test-network}. */
    public static Topology of(List<String> organisations, Map<String, List<String>> channels, List<User> users) {
        return new Topology(organisations.stream().map(MemberSpec::named).toList(), DOMAIN, channels, users);
    }

    public List<String> organisations() {
        return members.stream().map(MemberSpec::name).toList();
    }

    /** Refuses names that differ only in case too, because they become file names. */
    public static void requireDistinct(String kind, List<String> names) {
        Set<String> seen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        names.forEach(name -> Preconditions.checkArgument(seen.add(name), "the %s %s is given twice", kind, name));
    }

    public static void requireKnown(String kind, String name, Collection<String> known) {
        Preconditions.checkArgument(
                known.contains(name), "there is no %s '%s'; the network has %s", kind, name, String.join(", ", known));
    }

    /** Returns the secrets of an organisation's declared registrars, by their names. */
    public Map<String, String> registrarsOf(String organisation) {
        return registrars.stream()
                .filter(each -> each.organisation().equals(organisation))
                .collect(Collectors.toMap(Bootstrap::name, Bootstrap::secret));
    }

    public List<User> enrolledIn(String organisation) {
        return clientsOf(organisation).stream().filter(User::enrolled).toList();
    }

    /** Returns an organisation's clients, among which is always {@code User1}. */
    List<User> clientsOf(String organisation) {
        Map<String, User> clients = new LinkedHashMap<>();
        clients.put(Organisation.USER, new User(Organisation.USER, organisation, Map.of()));
        users.stream()
                .filter(user -> user.organisation().equals(organisation))
                .forEach(user -> clients.put(user.name(), user));
        return List.copyOf(clients.values());
    }
}
