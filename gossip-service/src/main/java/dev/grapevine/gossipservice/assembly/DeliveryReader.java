package dev.grapevine.gossipservice.assembly;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.settings.TlsKeys;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.pem.SystemCas;
import dev.grapevine.node.config.Settings;
import dev.grapevine.node.config.YamlTree;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.state.deliver.AddressOverride;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads {@code peer.deliveryclient}: how blocks are fetched from the ordering service. */
record DeliveryReader(Settings settings) {

    /** Loads the entries and their CAs. The files of entries that an earlier reading has loaded are not read again. */
    List<AddressOverride> overrides() {
        Object value = settings.get(DeliveryKeys.ADDRESS_OVERRIDES);
        if (value instanceof List<?> entries && entries.stream().allMatch(AddressOverride.class::isInstance)) {
            return entries.stream()
                    .map(AddressOverride.class::cast)
                    .map(this::afterChoiceOfTls)
                    .toList();
        }
        try {
            List<AddressOverride> overrides = YamlTree.asList(value).stream()
                    .flatMap(item -> override(item).stream())
                    .toList();
            if (overrides.stream().map(AddressOverride::from).distinct().count() < overrides.size()) {
                settings.warn(DeliveryKeys.ADDRESS_OVERRIDES
                        + " has several entries with the same 'from'. Only the last one applies, as on a Go peer");
            }
            return overrides;
        } catch (IllegalArgumentException e) {
            return wrong(value);
        }
    }

    /** An entry without a CA file has no CAs yet if an application has set it before it enabled TLS. */
    private AddressOverride afterChoiceOfTls(AddressOverride loaded) {
        boolean choosesTls = settings.raw(TlsKeys.ENABLED.name()).isPresent();
        return choosesTls && loaded.tlsRoots().isEmpty()
                ? new AddressOverride(loaded.from(), loaded.to(), systemCas(loaded.to()))
                : loaded;
    }

    private List<AddressOverride> wrong(Object value) {
        settings.fault(
                DeliveryKeys.ADDRESS_OVERRIDES,
                value,
                "it must be a list of {from: host:port, to: host:port, caCertsFile: file}");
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
                    new AddressOverride(from, to, roots.isEmpty() ? systemCas(to) : certificates(caFile(roots))));
        } catch (UncheckedIOException | IllegalArgumentException e) {
            return skip(item, "caCertsFile cannot be used: " + e.getMessage());
        }
    }

    /** A Go peer starts this path at its working directory, unlike other paths. */
    private Path caFile(String path) {
        Path usual = settings.resolve(path);
        return !FileLookup.existsUnchecked(usual) && FileLookup.existsUnchecked(Path.of(path)) ? Path.of(path) : usual;
    }

    /** Fabric's deliver client trusts these where an override names no CA. If they cannot be read, no server is trusted at that address. */
    private List<ByteString> systemCas(String address) {
        List<ByteString> cas = new ArrayList<>();
        try {
            if (settings.get(TlsKeys.ENABLED)) {
                for (X509Certificate ca : SystemCas.of(System.getenv(), "caCertsFile")) {
                    cas.add(Pem.encode("CERTIFICATE", ByteString.copyFrom(ca.getEncoded())));
                }
            }
        } catch (IOException | GeneralSecurityException | UncheckedIOException | IllegalArgumentException e) {
            settings.warn(DeliveryKeys.ADDRESS_OVERRIDES + " trusts no CA at " + address + ": " + e.getMessage());
        }
        return cas;
    }

    private Optional<AddressOverride> skip(Object item, String reason) {
        settings.warn(DeliveryKeys.ADDRESS_OVERRIDES + " has the entry " + item + ", which is ignored: " + reason);
        return Optional.empty();
    }

    private static List<ByteString> certificates(Path file) {
        PemText text = PemText.read(file);
        text.certificates();
        return List.of(text.text());
    }
}
