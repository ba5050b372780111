package dev.grapevine.cli.node;

import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.node.doctor.Finding;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.proto.MspId;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The configuration of the peer that the doctor examines. The same variables name a command's caller and a peer's identity, so a shell that is
 * set up for commands would have the caller examined.
 *
 * @param ofCaller the variables that describe a caller and were left out; empty in the peer's own environment
 */
record ExaminedPeer(PeerConfiguration configuration, List<String> ofCaller) {
    private static final String MSP_FOLDER = "CORE_PEER_MSPCONFIGPATH";
    private static final List<String> SHARED = List.of(
            MSP_FOLDER,
            "CORE_PEER_LOCALMSPID",
            "CORE_PEER_ADDRESS",
            "CORE_PEER_TLS_ROOTCERT_FILE",
            "CORE_PEER_TLS_CLIENTCERT_FILE",
            "CORE_PEER_TLS_CLIENTKEY_FILE");

    ExaminedPeer {
        ofCaller = List.copyOf(ofCaller);
    }

    static ExaminedPeer of(Path file, Map<String, String> environment) {
        Map<String, String> own = ownVariables(file, environment);
        List<String> leftOut = SHARED.stream()
                .filter(name -> environment.containsKey(name) && !own.containsKey(name))
                .toList();
        return new ExaminedPeer(NodeCommand.read(file, own), leftOut);
    }

    /** The environment without the variables that describe a caller. */
    static Map<String, String> ownVariables(Path file, Map<String, String> environment) {
        Map<String, String> own = new TreeMap<>(environment);
        if (isOfCaller(file, environment.getOrDefault(MSP_FOLDER, ""))) {
            SHARED.forEach(own::remove);
        }
        return own;
    }

    /** Commands find a relative path in the current folder, a peer in that of its configuration. */
    private static boolean isOfCaller(Path file, String mspFolder) {
        return !mspFolder.isEmpty()
                && Stream.of(Path.of(mspFolder), file.toAbsolutePath().resolveSibling(mspFolder))
                        .flatMap(folder -> X509SigningIdentity.ofDirectory(
                                folder, new MspId("any"), MspVersion.V3_0, SignatureProvider.bouncyCastle())
                                .accepted()
                                .stream())
                        .anyMatch(identity -> identity.identity().isKnownAsNoPeer());
    }

    List<Finding> findings() {
        return ofCaller.isEmpty()
                ? List.of()
                : List.of(Finding.note(
                        "this shell is set up for commands: " + String.join(", ", ofCaller)
                                + " identify the caller instead of the peer, and are ignored here",
                        "",
                        "Start peers in another shell, because these variables would override their"
                                + " configuration."));
    }
}
