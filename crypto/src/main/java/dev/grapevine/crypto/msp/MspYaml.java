package dev.grapevine.crypto.msp;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.yaml.ProbableKey;
import dev.grapevine.base.yaml.YamlText;
import dev.grapevine.proto.RefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.hyperledger.fabric.protos.msp.FabricNodeOUs;
import org.hyperledger.fabric.protos.msp.FabricOUIdentifier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The config.yaml of an MSP directory: organizational units and NodeOUs. */
final class MspYaml {
    private static final Logger LOG = LoggerFactory.getLogger(MspYaml.class);
    private static final String NODE_OUS = "NodeOUs";
    private static final String CERTIFICATE = "Certificate";
    private static final String IDENTIFIER = "OrganizationalUnitIdentifier";

    /** All there are, but for those in the list of OrganizationalUnitIdentifiers. */
    private static final Set<String> KEYS = Stream.concat(
                    Stream.of("OrganizationalUnitIdentifiers", NODE_OUS, "NodeOUs.Enable"),
                    Stream.of(NodeRole.values())
                            .map(role -> "NodeOUs." + role.yamlKey())
                            .flatMap(key -> Stream.of(key, key + "." + CERTIFICATE, key + "." + IDENTIFIER)))
            .collect(Collectors.toUnmodifiableSet());

    private final Path directory;
    private final Map<?, ?> root;

    MspYaml(Path directory, ByteString text) throws RefusedException {
        this.directory = directory;
        try {
            Object parsed = YamlText.parse(text);
            root = parsed instanceof Map<?, ?> map ? map : Map.of();
        } catch (IllegalArgumentException e) {
            throw new RefusedException("malformed-msp", "config.yaml of " + directory + " " + e.getMessage());
        }
    }

    void addTo(FabricMSPConfig.Builder config) throws RefusedException, IOException {
        warnOfSlips(root, "");
        if (root.get("OrganizationalUnitIdentifiers") instanceof List<?> units) {
            for (Object unit : units) {
                if (unit instanceof Map<?, ?> entry) {
                    config.addOrganizationalUnitIdentifiers(FabricOUIdentifier.newBuilder()
                            .setCertificate(MspDirectory.text(directory.resolve(text(entry, CERTIFICATE))))
                            .setOrganizationalUnitIdentifier(text(entry, IDENTIFIER)));
                }
            }
        }
        if (root.get(NODE_OUS) instanceof Map<?, ?> nodeOus && isEnabled(nodeOus)) {
            config.setFabricNodeOus(nodeOus(nodeOus));
        }
    }

    /** As in Fabric a key that is none has no effect, and then anybody may have a role, or nobody. */
    private void warnOfSlips(Map<?, ?> mapping, String place) {
        mapping.forEach((key, value) -> {
            String name = place + key;
            if (!KEYS.contains(name)) {
                ProbableKey.of(name, KEYS)
                        .ifPresent(meant -> LOG.warn(
                                "Unknown key in the MSP's config.yaml: directory={} key={}; {} was probably meant",
                                directory,
                                name,
                                meant));
            } else if (value instanceof Map<?, ?> branch) {
                warnOfSlips(branch, name + ".");
            }
        });
    }

    private boolean isEnabled(Map<?, ?> nodeOus) throws RefusedException {
        String enable = text(nodeOus, "Enable");
        return enable.isEmpty()
                ? false
                : YamlText.flag(enable)
                        .orElseThrow(() -> new RefusedException(
                                "malformed-msp",
                                "NodeOUs.Enable in config.yaml of " + directory + " is '" + enable
                                        + "'; it must be true or false"));
    }

    private FabricNodeOUs nodeOus(Map<?, ?> configured) throws RefusedException, IOException {
        FabricNodeOUs.Builder nodeOus = FabricNodeOUs.newBuilder().setEnable(true);
        for (NodeRole role : NodeRole.values()) {
            unit(configured, role.yamlKey()).ifPresent(unit -> nodeOus.setField(role.field(), unit));
        }
        return nodeOus.build();
    }

    private Optional<FabricOUIdentifier> unit(Map<?, ?> configured, String key) throws RefusedException, IOException {
        if (!(configured.get(key) instanceof Map<?, ?> entry)
                || text(entry, IDENTIFIER).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(FabricOUIdentifier.newBuilder()
                .setCertificate(certificate(text(entry, CERTIFICATE)))
                .setOrganizationalUnitIdentifier(text(entry, IDENTIFIER))
                .build());
    }

    /** A missing certificate of a NodeOU lifts the restriction to its certifiers, as in Fabric. An unreadable one is an error. */
    private ByteString certificate(String path) throws RefusedException, IOException {
        if (path.isEmpty()) {
            return ByteString.EMPTY;
        }
        try {
            return MspDirectory.text(directory.resolve(path));
        } catch (RefusedException e) {
            if (FileLookup.isRegularFile(directory.resolve(path))) {
                throw e;
            }
            LOG.warn(
                    "A NodeOU is not bound to its CA: directory={} reason={}",
                    directory,
                    e.rejection().detail());
            return ByteString.EMPTY;
        }
    }

    private static String text(Map<?, ?> entry, String key) {
        return entry.get(key) == null ? "" : String.valueOf(entry.get(key));
    }
}
