package dev.grapevine.peer.standalone;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.settings.ServiceKeys;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The content of the certificate files, and what they have lost against earlier ones. A lost revocation stays in force. Refusing such
 * files would be worse, because their CRL may revoke another certificate.
 *
 * @param options with the earlier CRLs that are still needed
 * @param ignoredCrl describes a CRL among the files that revokes nobody
 */
record LoadedFiles(
        ByteString hash,
        PeerOptions options,
        boolean lacksRevocation,
        Optional<String> ignoredCrl,
        List<String> lostHosts) {
    /** Compares the files with those of the previous process. */
    static LoadedFiles atStart(ByteString hash, PeerOptions files) {
        DurableFile file = RenewalRecord.fileIn(files.nodeOptions().storage());
        try {
            return after(RenewalRecord.read(file), hash, files);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    e.getMessage() + "; to forget the earlier CRLs and host names, remove " + file, e);
        }
    }

    /** @throws IllegalArgumentException if the files rely on a certificate that an earlier CRL revokes */
    static LoadedFiles after(RenewalRecord earlier, ByteString hash, PeerOptions files) {
        Verdict<PeerOptions> kept = alsoRevoking(files, earlier.crls());
        if (!kept.isAccepted()) {
            throw new IllegalArgumentException("the MSP directory cannot be used with the peer's earlier CRLs: "
                    + kept.rejection().detail());
        }
        List<String> lost = serverCertificate(files)
                .flatMap(leaf -> earlier.hosts().stream().filter(host -> !ClientChannels.isFor(host, leaf)))
                .toList();
        return new LoadedFiles(
                hash,
                kept.value(),
                !msp(files).covers(msp(kept.value())),
                msp(files).ignoredCrl(),
                lost);
    }

    /** Whether renewed files may wait for a sibling. A changed MSP may lock somebody out, or be needed to accept that sibling. */
    boolean mayPostpone(LoadedFiles renewed) {
        return msp(options).covers(msp(renewed.options));
    }

    /** Whether the other files have only other CRLs, which revoke the same certificates. The peer needs no restart for them. */
    boolean hasSameEffectAs(LoadedFiles renewed) {
        return CertificateFiles.differInCrlsAlone(hash, renewed.hash)
                && mayPostpone(renewed)
                && renewed.mayPostpone(this);
    }

    /** Adds the new revocations of files whose certificates are refused, if they have any. The result has the hash of no files. */
    Optional<LoadedFiles> withRevocationsOf(LoadedFiles refused) {
        return alsoRevoking(options, crls(refused.options))
                .accepted()
                .filter(extended -> !msp(options).covers(msp(extended)))
                .map(extended -> new LoadedFiles(
                        Sha256.of(refused.hash), extended, refused.lacksRevocation, refused.ignoredCrl, lostHosts));
    }

    private static Verdict<PeerOptions> alsoRevoking(PeerOptions peer, List<ByteString> crls) {
        return msp(peer).alsoRevoking(crls).then(msp -> withMsp(peer, msp));
    }

    private static Verdict<PeerOptions> withMsp(PeerOptions peer, Msp msp) {
        NodeOptions node = peer.nodeOptions();
        Optional<Rejection> revoked =
                msp.deserialize(node.identity().serialized()).accepted().flatMap(Identity::validate);
        if (revoked.isPresent()) {
            return Verdict.rejected(revoked.get());
        }
        return Verdict.accepted(peer.withIdentity(msp, node.identity()));
    }

    private static List<ByteString> crls(PeerOptions peer) {
        return msp(peer).revocationLists();
    }

    private static Msp msp(PeerOptions peer) {
        return peer.nodeOptions().msp();
    }

    private static Stream<X509Certificate> serverCertificate(PeerOptions peer) {
        return peer.nodeOptions().tls().map(tls -> tls.server().chain().get(0)).stream();
    }

    /** The names of the load balancers are listed too, because the certificate may have only a wildcard for them. */
    RenewalRecord toRecord() {
        Stream<String> valid = serverCertificate(options)
                .flatMap(leaf -> Stream.concat(
                                TlsTrust.hostsOf(leaf).stream(),
                                options.get(ServiceKeys.RENEWAL_SERVICE_HOSTS).stream())
                        .filter(host -> ClientChannels.isFor(host, leaf)));
        return new RenewalRecord(
                Stream.concat(valid, lostHosts.stream()).distinct().toList(), crls(options));
    }

    List<HealthFinding> findings() {
        List<HealthFinding> findings = new ArrayList<>();
        if (lacksRevocation) {
            findings.add(Problem.REVOCATION_MISSING.of(
                    "MSP directory", "no longer revokes a certificate, so this peer still applies an earlier CRL"));
        }
        ignoredCrl.ifPresent(crl -> findings.add(Problem.CRL_IGNORED.of("MSP directory", "has " + crl)));
        if (!lostHosts.isEmpty()) {
            boolean isBalanced =
                    options.get(ServiceKeys.RENEWAL_SERVICE_HOSTS).stream().anyMatch(lostHosts::contains);
            Problem problem = isBalanced ? Problem.SERVICE_NAME_LOST : Problem.HOST_NAME_LOST;
            findings.add(
                    problem.of("server-tls certificate", "is no longer valid for " + String.join(", ", lostHosts)));
        }
        return findings;
    }
}
