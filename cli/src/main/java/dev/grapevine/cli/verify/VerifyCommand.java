package dev.grapevine.cli.verify;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.cli.console.Laboratory;
import dev.grapevine.crypto.sign.HashFamily;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.PayloadVerifier;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.SignedGossipMessage;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.EdECKey;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Says whether a node would accept a block, an identity, a message or a set of signatures. */
@Command(
        name = "verify",
        description = {
            "Check whether a peer would accept a block, an identity, a message or a set of" + " signatures.",
            "Each input gets one line of JSON. The exit code is 0 if all are accepted, and 1" + " otherwise."
        },
        mixinStandardHelpOptions = true,
        subcommands = {
            VerifyBlocksCommand.class,
            VerifyIdentityCommand.class,
            VerifyPolicyCommand.class,
            Laboratory.Endorsements.class
        })
public final class VerifyCommand {
    @Command(
            name = "message",
            description = {
                "Check that one identity signed the given gossip envelopes, including any secret" + " envelopes.",
                "This does not check whether the identity is trusted; see 'verify identity'."
            },
            mixinStandardHelpOptions = true)
    int message(
            @Mixin Findings findings,
            @Option(
                            names = {"--signer-file", "--identity"},
                            required = true,
                            paramLabel = "FILE",
                            description = "The expected signer, as a serialised msp.SerializedIdentity.")
                    Path identity,
            @Parameters(arity = "1..*", paramLabel = "FILE", description = "Serialised gossip envelopes.")
                    List<Path> files) {
        files.forEach(file -> findings.ofFile(file, path -> check(path, identity)));
        return findings.exitCode();
    }

    private static Optional<Rejection> check(Path file, Path identity) {
        SignedGossipMessage message = parse(file);
        if (!message.isSigned()) {
            return Optional.of(new Rejection("unsigned", "the envelope carries no signature"));
        }
        return message.verify(verifier(identity))
                ? Optional.empty()
                : Optional.of(new Rejection(
                        "bad-signature", "the signature over the payload or the secret was not made by this identity"));
    }

    private static SignedGossipMessage parse(Path file) {
        try {
            return SignedGossipMessage.parse(Input.read(file));
        } catch (MalformedMessageException e) {
            throw new CommandFailure(file + " is not a gossip message", e);
        }
    }

    private static PayloadVerifier verifier(Path identity) {
        X509Certificate certificate = SubmittedCertificate.read(identity);
        PublicKey key = certificate.getPublicKey();
        if (!(key instanceof ECKey || key instanceof EdECKey)) {
            throw new CommandFailure(
                    certificate.getSubjectX500Principal() + " in " + identity + " has a key of the algorithm "
                            + key.getAlgorithm() + "; messages are signed with ECDSA or Ed25519");
        }
        return SignatureProvider.bouncyCastle().verifier(key, HashFamily.SHA2);
    }
}
