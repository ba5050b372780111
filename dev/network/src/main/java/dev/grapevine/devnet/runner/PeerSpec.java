package dev.grapevine.devnet.runner;

import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.release.FabricRelease;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.yaml.snakeyaml.Yaml;

/**
 * The configuration of one peer, by default with TLS, for this process or for a process of its own.
 *
 * @param endpoint the address that clients and other peers dial
 * @param storage the directory for the peer's ledgers
 * @param keys the keys of {@code core.yaml} by their dotted names, apart from those for the peer's files
 */
public record PeerSpec(MemberFiles member, Endpoint endpoint, Path storage, Map<String, Object> keys) {
    public static final String LOOPBACK = "127.0.0.1";

    public PeerSpec {
        keys = Collections.unmodifiableMap(new LinkedHashMap<>(keys));
    }

    /** Describes a peer that listens on the loopback interface, is visible to other organisations, and pulls blocks from the orderer. */
    public static PeerSpec of(MemberFiles member, Endpoint endpoint, Path storage) {
        return new PeerSpec(member, endpoint, storage, Map.of())
                .with("peer.id", member.name())
                .with("ledger.fabricRelease", FabricRelease.NEWEST.toString())
                .with("peer.listenAddress", LOOPBACK + ":" + endpoint.port())
                .with("peer.gossip.externalEndpoint", endpoint.toString())
                .with("peer.gossip.useLeaderElection", false)
                .with("peer.gossip.orgLeader", true);
    }

    /** Sets a key. For a process of its own, the value must be a string, a number, a boolean, or a list or map of those. */
    public PeerSpec with(String key, Object value) {
        Map<String, Object> changed = new LinkedHashMap<>(keys);
        changed.put(key, value);
        return new PeerSpec(member, endpoint, storage, changed);
    }

    /** Returns the options of a peer in this process. Keys that are not set have the defaults of an embedded peer. */
    public PeerOptions options() {
        PeerOptions plain = PeerOptions.embedded(member.msp(), member.mspId(), endpoint.toString(), storage);
        return (Objects.equals(keys.get("peer.tls.enabled"), false) ? plain : plain.withTls(member.tls())).with(keys);
    }

    /** Returns the {@code CORE_} variables, which configure a Go peer too. No value may be a list or a map. */
    public Map<String, String> variables() {
        Map<String, String> variables = new HashMap<>();
        allKeys()
                .forEach((key, value) ->
                        variables.put("CORE_" + key.replace('.', '_').toUpperCase(Locale.ROOT), value.toString()));
        return variables;
    }

    /** Writes {@code core.yaml} into a directory, which is created if necessary. */
    public void writeCoreYaml(Path directory) throws IOException {
        Files.writeString(
                Files.createDirectories(directory).resolve("core.yaml"), new Yaml().dumpAsMap(nest(allKeys())));
    }

    private Map<String, Object> allKeys() {
        Path tls = member.tls().toAbsolutePath();
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("peer.address", endpoint.toString());
        all.put("peer.localMspId", member.mspId().name());
        all.put("peer.mspConfigPath", member.msp().toAbsolutePath().toString());
        all.put("peer.fileSystemPath", storage.toAbsolutePath().toString());
        all.put("peer.tls.enabled", true);
        all.put("peer.tls.cert.file", tls.resolve("server.crt").toString());
        all.put("peer.tls.key.file", tls.resolve("server.key").toString());
        all.put("peer.tls.rootcert.file", tls.resolve("ca.crt").toString());
        all.put("peer.gossip.endpoint", endpoint.toString());
        all.putAll(keys);
        return all;
    }

    /** Groups dotted names into sections. */
    private static Map<String, Object> nest(Map<String, Object> dotted) {
        Map<String, Object> tree = new LinkedHashMap<>();
        Map<String, Map<String, Object>> sections = new LinkedHashMap<>();
        dotted.forEach((key, value) -> {
            int dot = key.indexOf('.');
            if (dot < 0) {
                tree.put(key, value);
            } else {
                sections.computeIfAbsent(key.substring(0, dot), name -> new LinkedHashMap<>())
                        .put(key.substring(dot + 1), value);
            }
        });
        sections.forEach((name, section) -> tree.put(name, nest(section)));
        return tree;
    }
}
