package dev.grapevine.crypto.msp;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.pem.PemFault;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.hyperledger.fabric.protos.msp.FabricCryptoConfig;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the folder layout in which Fabric's tools keep an MSP. */
public final class MspDirectory {
    /** The hashes of every organisation whose MSP is kept in a folder. */
    public static final FabricCryptoConfig CRYPTO = FabricCryptoConfig.newBuilder()
            .setSignatureHashFamily("SHA2")
            .setIdentityIdentifierHashFunction("SHA256")
            .build();

    static final String SIGN_CERTS = "signcerts";
    static final String KEYSTORE = "keystore";
    private static final Logger LOG = LoggerFactory.getLogger(MspDirectory.class);

    private MspDirectory() {}

    /**
     * The configuration in a directory, without the signing identity: what goes into a channel configuration, and what a
     * local MSP is set up from.
     */
    public static Verdict<FabricMSPConfig> read(Path directory, MspId id) {
        return Verdict.of(() -> {
            try {
                return config(directory, id);
            } catch (IOException e) {
                throw new RefusedException("unreadable-msp", Printable.reason(e));
            }
        });
    }

    private static FabricMSPConfig config(Path directory, MspId id) throws RefusedException, IOException {
        List<ByteString> roots = pems(directory.resolve("cacerts"));
        if (roots.isEmpty()) {
            throw new RefusedException("no-root", withoutRoots(directory));
        }
        List<ByteString> tlsRoots = pems(directory.resolve("tlscacerts"));
        FabricMSPConfig.Builder config = FabricMSPConfig.newBuilder()
                .setName(id.name())
                .addAllRootCerts(roots)
                .addAllIntermediateCerts(pems(directory.resolve("intermediatecerts")))
                .addAllAdmins(pems(directory.resolve("admincerts")))
                .addAllRevocationList(revocationLists(directory.resolve("crls")))
                .addAllTlsRootCerts(tlsRoots)
                .setCryptoConfig(CRYPTO);
        if (!tlsRoots.isEmpty()) {
            config.addAllTlsIntermediateCerts(pems(directory.resolve("tlsintermediatecerts")));
        }
        Path yaml = directory.resolve("config.yaml");
        if (FileLookup.exists(yaml)) {
            new MspYaml(directory, text(yaml)).addTo(config);
        }
        return config.build();
    }

    /** Names {@code config.yaml} in the refusal of an MSP without administrators. Fabric CA's client does not write that file. */
    static Rejection withRemedy(Rejection refusal, Path directory) {
        if (!refusal.reason().equals("no-admins")) {
            return refusal;
        }
        return new Rejection(
                refusal.reason(),
                refusal.detail() + "; enable NodeOUs with an AdminOUIdentifier in " + directory.resolve("config.yaml")
                        + ", which Fabric CA does not write, or put an administrator's certificate into admincerts");
    }

    /** Adds what to change in {@code config.yaml} to the refusal of a member whose units are bound to another authority. */
    static Rejection withRemedy(Rejection refusal, Path directory, ByteString memberPem) {
        if (!Set.of("wrong-certifiers", "wrong-units").contains(refusal.reason())) {
            return refusal;
        }
        String issuer = Verdict.of(() -> fileOfIssuer(directory, Certificate.ofPem(memberPem)))
                .accepted()
                .orElse("the issuer's file");
        return new Rejection(
                refusal.reason(),
                refusal.detail() + "; in " + directory.resolve("config.yaml") + " the unit's Certificate must be "
                        + issuer);
    }

    private static String fileOfIssuer(Path directory, Certificate member) throws RefusedException {
        for (String folder : List.of("intermediatecerts", "cacerts")) {
            for (Path file : files(directory.resolve(folder))) {
                ByteString text = text(file);
                if (Pem.first(text).isPresent()
                        && Certificate.ofPem(text).subject().equals(member.issuer())) {
                    return folder + "/" + file.getFileName();
                }
            }
        }
        throw new RefusedException("unknown-authority", "no file has the issuer of " + member);
    }

    private static String withoutRoots(Path directory) throws IOException {
        Path whole = directory.toAbsolutePath().normalize();
        if (!FileLookup.isDirectory(whole)) {
            return FileLookup.exists(whole) ? "it is a file, not a directory" : "there is no directory " + whole;
        }
        return FileLookup.isDirectory(whole.resolve("msp"))
                ? "it contains another directory named msp; use that one"
                : "no certificate in " + directory.resolve("cacerts") + "; put the root CA certificate there";
    }

    /** The PEM files of a folder in the order of their names; other files are skipped, an absent folder is empty. */
    static List<ByteString> pems(Path folder) throws RefusedException {
        List<ByteString> pems = new ArrayList<>();
        for (Path file : files(folder)) {
            ByteString text = text(file);
            if (Pem.first(text).isPresent()) {
                pems.add(text);
            } else {
                LOG.warn("Ignoring a file in the MSP directory: {} {}", file, new PemFault(text).noCertificate());
            }
        }
        return pems;
    }

    /** As {@link #pems}, each list by itself: of several in one text Fabric would take the first only. */
    private static List<ByteString> revocationLists(Path folder) throws RefusedException, IOException {
        if (FileLookup.isRegularFile(folder)) {
            throw new IOException(folder + " is a file; move it into a directory of that name");
        }
        List<ByteString> lists = new ArrayList<>();
        for (Path file : FileLookup.files(folder)) {
            ByteString text = text(file);
            List<Pem> found = Pem.all(text).stream()
                    .filter(block -> block.type().equals(RevocationList.PEM_TYPE))
                    .toList();
            if (found.size() > 1) {
                found.forEach(list -> lists.add(Pem.encode(list.type(), list.content())));
            } else if (Pem.first(text).isPresent()) {
                lists.add(text);
            } else {
                LOG.warn("Ignoring a file in the MSP directory: {} {}", file, new PemFault(text).noRevocationList());
            }
        }
        return lists;
    }

    /** Skips a broken link to a key or a certificate, as Fabric does. A new enrollment often leaves one. */
    static List<Path> files(Path folder) throws RefusedException {
        try {
            List<Path> files = new ArrayList<>();
            for (Path entry : FileLookup.entries(folder)) {
                if (FileLookup.isBrokenLink(entry)) {
                    LOG.warn("Ignoring a file in the MSP directory: {} is a broken link", entry);
                } else if (FileLookup.isRegularFile(entry)) {
                    files.add(entry);
                }
            }
            return files;
        } catch (IOException e) {
            throw new RefusedException("unreadable-msp", Printable.reason(e));
        }
    }

    static ByteString text(Path file) throws RefusedException {
        try {
            return ByteString.copyFrom(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new RefusedException("unreadable-msp", "cannot read " + file + ": " + Printable.reason(e, file));
        }
    }
}
