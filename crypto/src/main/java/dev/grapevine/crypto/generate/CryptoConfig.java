package dev.grapevine.crypto.generate;

import com.google.protobuf.ByteString;
import dev.grapevine.base.yaml.YamlText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads cryptogen's input, {@code crypto-config.yaml}, with its templates ({@code {{.Hostname}}} and the like) filled in. */
public final class CryptoConfig {
    private static final Pattern VARIABLE = Pattern.compile("\\{\\{-?\\s*\\.(\\w+)\\s*-?}}");
    private static final List<String> LOCAL = List.of("localhost", "127.0.0.1");
    private static final List<String> OF_NODES = List.of("Hostname", "CommonName", "SANS", "PublicKeyAlgorithm");
    private static final List<String> OF_SUBJECTS =
            List.of("Country", "Province", "Locality", "OrganizationalUnit", "StreetAddress", "PostalCode");

    /** Of an organisation, with those of its parts. */
    private static final List<String> KEYS = Stream.of(
                    Stream.of("Name", "Domain", "EnableNodeOUs", "CA", "Specs", "Template", "Users"),
                    Stream.of("CA.", "Specs.")
                            .flatMap(part -> Stream.concat(OF_NODES.stream(), OF_SUBJECTS.stream())
                                    .map(key -> part + key)),
                    OF_NODES.stream().map(key -> "Template." + key),
                    Stream.of("Template.Count", "Template.Start", "Users.Count", "Users.PublicKeyAlgorithm"))
            .flatMap(keys -> keys)
            .toList();

    private CryptoConfig() {}

    /**
     * The organisations a file describes, peers first, each group in the file's order.
     *
     * @throws IllegalArgumentException if it is not such a file; the message names the key and what would be right
     */
    public static List<OrganisationSpec> parse(ByteString file) {
        Object parsed;
        try {
            parsed = YamlText.parse(file);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("crypto-config.yaml " + e.getMessage(), e);
        }
        YamlNode root = YamlNode.of(parsed, "crypto-config.yaml").demandKeys(List.of("PeerOrgs", "OrdererOrgs"), "");
        List<OrganisationSpec> organisations = new ArrayList<>();
        root.list("PeerOrgs").forEach(node -> organisations.add(organisation(OrganisationSpec.Kind.PEERS, node)));
        root.list("OrdererOrgs").forEach(node -> organisations.add(organisation(OrganisationSpec.Kind.ORDERERS, node)));
        if (organisations.isEmpty()) {
            throw new IllegalArgumentException(
                    "crypto-config.yaml names no organisation under PeerOrgs or OrdererOrgs");
        }
        Set<Path> folders = new HashSet<>();
        for (OrganisationSpec organisation : organisations) {
            if (!folders.add(organisation.folder(Path.of("")))) {
                throw new IllegalArgumentException(
                        "crypto-config.yaml has two organisations with the domain " + organisation.domain());
            }
        }
        return List.copyOf(organisations);
    }

    static OrganisationSpec templated(OrganisationSpec.Kind kind, String name, String domain, int count) {
        YamlNode node = YamlNode.of(
                Map.of(
                        "Name",
                        name,
                        "Domain",
                        domain,
                        "EnableNodeOUs",
                        true,
                        "Template",
                        Map.of("Count", count, "SANS", LOCAL),
                        "Users",
                        Map.of("Count", kind == OrganisationSpec.Kind.PEERS ? 1 : 0)),
                name);
        return organisation(kind, node);
    }

    private static OrganisationSpec organisation(OrganisationSpec.Kind kind, YamlNode node) {
        node.demandKeys(KEYS, "");
        node.list("Specs").forEach(spec -> spec.demandKeys(KEYS, "Specs."));
        List.of("CA", "Template", "Users").forEach(part -> node.child(part).demandKeys(KEYS, part + "."));
        String domain = node.required("Domain");
        YamlNode ca = node.child("CA");
        demandEcdsa(ca);
        demandEcdsa(node.child("Users"));
        List<NodeSpec> nodes = new ArrayList<>();
        node.list("Specs").forEach(spec -> nodes.add(spec(spec, spec.required("Hostname"), domain)));
        nodes.addAll(fromTemplate(kind, node.child("Template"), domain));
        return new OrganisationSpec(
                kind,
                node.required("Name"),
                domain,
                node.flag("EnableNodeOUs"),
                spec(ca, ca.text("Hostname", "ca"), domain).commonName(),
                subjects(ca),
                nodes,
                kind == OrganisationSpec.Kind.PEERS ? node.child("Users").count("Count") : 0);
    }

    private static List<NodeSpec> fromTemplate(OrganisationSpec.Kind kind, YamlNode template, String domain) {
        List<NodeSpec> nodes = new ArrayList<>();
        for (int i = 0; i < template.count("Count"); i++) {
            String hostname = filled(
                    template.text("Hostname", "{{.Prefix}}{{.Index}}"),
                    Map.of("Prefix", kind.prefix(), "Index", "" + (i + template.count("Start")), "Domain", domain));
            nodes.add(spec(template, hostname, domain));
        }
        return nodes;
    }

    private static NodeSpec spec(YamlNode node, String hostname, String domain) {
        demandEcdsa(node);
        Map<String, String> names = new TreeMap<>(Map.of("Hostname", hostname, "Domain", domain));
        String commonName = filled(node.text("CommonName", "{{.Hostname}}.{{.Domain}}"), names);
        names.put("CommonName", commonName);
        List<String> alternativeNames = new ArrayList<>(List.of(commonName, hostname));
        node.texts("SANS").forEach(name -> alternativeNames.add(filled(name, names)));
        return new NodeSpec(commonName, alternativeNames);
    }

    /** Fills the variables of a name, the only part of Go's template language that is of use here. */
    private static String filled(String template, Map<String, String> values) {
        return VARIABLE.matcher(template).replaceAll(match -> {
            String value = values.get(match.group(1));
            if (value == null) {
                throw new IllegalArgumentException("the name template '" + template + "' uses the unknown field ."
                        + match.group(1) + "; the available fields are " + new TreeSet<>(values.keySet()));
            }
            return Matcher.quoteReplacement(value);
        });
    }

    private static SubjectTemplate subjects(YamlNode ca) {
        return new SubjectTemplate(
                ca.text("Country", ""),
                ca.text("Province", ""),
                ca.text("Locality", ""),
                ca.text("OrganizationalUnit", ""),
                ca.text("StreetAddress", ""),
                ca.text("PostalCode", ""));
    }

    private static void demandEcdsa(YamlNode node) {
        String algorithm = node.text("PublicKeyAlgorithm", "ecdsa");
        if (!algorithm.equals("ecdsa")) {
            throw new IllegalArgumentException(
                    node.path() + ".PublicKeyAlgorithm is '" + algorithm + "'; only ecdsa keys can be generated");
        }
    }
}
