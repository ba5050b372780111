package dev.grapevine.peer.config;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.node.config.Settings;
import dev.grapevine.node.config.YamlTree;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.state.deliver.AddressOverride;
import dev.grapevine.state.deliver.DeliverConfig;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads {@code peer.deliveryclient}: how blocks are fetched from the ordering service. */
record DeliveryReader(Settings settings) {
    private static final String CLIENT = "peer.deliveryclient.";
    private static final String CLUSTER = "cluster";
    private static final String OVERRIDES = CLIENT + "addressOverrides";

    DeliverConfig read() {
        DeliverConfig fabric = DeliverConfig.defaults();
        return settings.checked(
                () -> new DeliverConfig(
                        settings.duration(CLIENT + "reconnectTotalTimeThreshold", fabric.reconnectTotalTimeThreshold()),
                        settings.duration(CLIENT + "reConnectBackoffThreshold", fabric.reconnectBackoffThreshold()),
                        settings.duration(CLIENT + "minimalReconnectInterval", fabric.minimalReconnectInterval()),
                        settings.duration(CLIENT + "connTimeout", fabric.connTimeout()),
                        settings.duration("peer.keepalive.deliveryClient.interval", fabric.keepaliveInterval()),
                        settings.duration("peer.keepalive.deliveryClient.timeout", fabric.keepaliveTimeout()),
                        settings.flag(CLIENT + "blockGossipEnabled", fabric.blockGossipEnabled()),
                        overrides(),
                        settings.duration(CLIENT + "blockCensorshipTimeoutKey", fabric.blockCensorshipTimeout()),
                        comparing()),
                () -> fabric);
    }

    private boolean comparing() {
        String key = CLIENT + "policy";
        String policy = settings.word(key, CLUSTER);
        if (!policy.equals(CLUSTER) && !policy.equals("simple")) {
            settings.tolerate(key, policy, "it must be cluster or simple", CLUSTER);
        }
        return !policy.equals("simple");
    }

    private List<AddressOverride> overrides() {
        Object value = settings.raw(OVERRIDES).orElse(List.of());
        try {
            return YamlTree.asList(value).stream()
                    .flatMap(item -> override(item).stream())
                    .toList();
        } catch (IllegalArgumentException e) {
            return wrong(value);
        }
    }

    private List<AddressOverride> wrong(Object value) {
        settings.fault(OVERRIDES, value, "it must be a list of {from: host:port, to: host:port, caCertsFile: file}");
        return List.of();
    }

    /** Empty if the override cannot work. A Go peer starts without it too. */
    private Optional<AddressOverride> override(@Nullable Object item) {
        if (!(item instanceof Map<?, ?> fields)) {
            throw new IllegalArgumentException("not a mapping: " + item);
        }
        Map<String, Object> byName = YamlTree.byKey();
        fields.forEach((name, value) -> byName.put(String.valueOf(name), Objects.requireNonNullElse(value, "")));
        String from = byName.getOrDefault("from", "").toString();
        String to = byName.getOrDefault("to", "").toString();
        String roots = byName.getOrDefault("caCertsFile", "").toString();
        if (!Endpoint.parseListening(from).isAccepted()
                || !Endpoint.parseListening(to).isAccepted()) {
            return skip(item, "from and to must be host:port");
        }
        try {
            return Optional.of(
                    new AddressOverride(from, to, roots.isEmpty() ? List.of() : certificates(settings.resolve(roots))));
        } catch (UncheckedIOException | IllegalArgumentException e) {
            return skip(item, "caCertsFile cannot be used: " + e.getMessage());
        }
    }

    private Optional<AddressOverride> skip(Object item, String reason) {
        settings.warn(OVERRIDES + " has the entry " + item + ", which is ignored: " + reason);
        return Optional.empty();
    }

    private static List<ByteString> certificates(Path file) {
        PemText text = PemText.read(file);
        text.certificates();
        return List.of(text.text());
    }
}
