package dev.grapevine.node.config;

import com.google.common.base.Splitter;
import dev.grapevine.base.settings.ChaincodeKeys;
import dev.grapevine.base.settings.ChannelKeys;
import dev.grapevine.base.settings.ConnectionKeys;
import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.settings.DockerKeys;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.GossipKeys;
import dev.grapevine.base.settings.IdentityKeys;
import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.OperationsKeys;
import dev.grapevine.base.settings.PeerKeys;
import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.base.settings.S3Keys;
import dev.grapevine.base.settings.Section;
import dev.grapevine.base.settings.ServiceKeys;
import dev.grapevine.base.settings.StateTransferKeys;
import dev.grapevine.base.settings.TlsKeys;
import dev.grapevine.base.yaml.ProbableKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists all declared keys, and finds them by name. */
public final class KeyCatalogue {
    /** The sections, in the order of the manual. */
    public static final List<Section> SECTIONS = List.of(
            PeerKeys.SECTION,
            IdentityKeys.SECTION,
            TlsKeys.SECTION,
            ConnectionKeys.SECTION,
            ServiceKeys.SECTION,
            MembershipKeys.SECTION,
            GossipKeys.SECTION,
            ChannelKeys.SECTION,
            ElectionKeys.SECTION,
            StateTransferKeys.SECTION,
            ExtensionKeys.SECTION,
            PrivateDataKeys.SECTION,
            DeliveryKeys.SECTION,
            ChaincodeKeys.SECTION,
            DockerKeys.SECTION,
            LedgerKeys.SECTION,
            S3Keys.SECTION,
            OperationsKeys.SECTION);

    public static final List<Key<?>> KEYS =
            SECTIONS.stream().flatMap(section -> section.keys().stream()).toList();

    private static final String VARIABLE = "CORE_";

    /** Names are compared in the form of their variables. */
    private static final Map<String, Key<?>> BY_VARIABLE =
            KEYS.stream().collect(Collectors.toMap(key -> YamlTree.environmentName(key.name()), key -> key));

    private KeyCatalogue() {}

    /** Returns the key with this name in any letter case, or else the nearest wildcard above it. */
    public static Optional<Key<?>> find(String name) {
        return ofVariable(YamlTree.environmentName(name));
    }

    private static Optional<Key<?>> ofVariable(String variable) {
        Key<?> key = BY_VARIABLE.get(variable);
        for (int end = variable.lastIndexOf('_'); key == null && end > 0; end = variable.lastIndexOf('_', end - 1)) {
            key = BY_VARIABLE.get(variable.substring(0, end) + "_*");
        }
        return Optional.ofNullable(key);
    }

    static boolean has(String name, Key.Trait trait) {
        return find(name).filter(key -> key.is(trait)).isPresent();
    }

    /** Returns the keys without effect that a file or variables set. */
    public static List<String> ignored(Set<String> keys, Set<String> variables) {
        return Stream.concat(keys.stream().map(YamlTree::environmentName), variables.stream())
                .flatMap(variable -> ofVariable(variable).stream())
                .filter(key -> key.treatment() == Key.Treatment.IGNORED)
                .map(Key::name)
                .distinct()
                .sorted(String.CASE_INSENSITIVE_ORDER)
                .toList();
    }

    /** Returns the keys and variables that Fabric does not know either. */
    public static List<String> unknown(Set<String> keys, Set<String> variables) {
        return Stream.concat(
                        keys.stream().filter(key -> find(key).isEmpty()),
                        variables.stream()
                                .filter(variable -> variable.startsWith(VARIABLE))
                                .filter(variable -> ofVariable(variable).isEmpty()))
                .sorted(String.CASE_INSENSITIVE_ORDER)
                .toList();
    }

    /** Returns the keys and variables that only a wildcard such as {@code peer.gossip.pvtData.*} ignores. A slip of a key beside them is among them. */
    static List<String> ignoredByWildcard(Set<String> keys, Set<String> variables) {
        Predicate<Optional<Key<?>>> isWildcard = found -> found.filter(key ->
                        key.treatment() == Key.Treatment.IGNORED && key.name().endsWith("*"))
                .isPresent();
        return Stream.concat(
                        keys.stream().filter(key -> isWildcard.test(find(key))),
                        variables.stream().filter(variable -> isWildcard.test(ofVariable(variable))))
                .sorted(String.CASE_INSENSITIVE_ORDER)
                .toList();
    }

    /** Returns the keys that {@link #probable} names. */
    static List<Key<?>> probableKeys(String unknown) {
        return probable(unknown).stream()
                .flatMap(names -> Splitter.on(" or ").splitToList(names).stream())
                .flatMap(name -> find(name).stream())
                .toList();
    }

    /** The key that was probably meant by one that is unknown, given as a key or as a variable. */
    static Optional<String> probable(String unknown) {
        String key = unknown.startsWith(VARIABLE)
                ? unknown.substring(VARIABLE.length()).replace('_', '.')
                : unknown;
        List<String> names = KEYS.stream().map(Key::name).toList();
        // A flag may be written without its "enabled", or with one that it does not have.
        return names.stream()
                .filter(name -> name.equalsIgnoreCase(key + ".enabled") || key.equalsIgnoreCase(name + ".enabled"))
                .findFirst()
                .or(() -> ProbableKey.of(key, names));
    }
}
