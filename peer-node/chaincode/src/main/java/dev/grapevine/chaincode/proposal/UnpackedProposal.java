package dev.grapevine.chaincode.proposal;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.large.Ropes;
import dev.grapevine.comm.grpc.admission.CallCharge;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Rejection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.peer.ChaincodeHeaderExtension;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.ChaincodeInvocationSpec;
import org.hyperledger.fabric.protos.peer.ChaincodeProposalPayload;
import org.hyperledger.fabric.protos.peer.Proposal;
import org.hyperledger.fabric.protos.peer.SignedProposal;

/**
 * A signed proposal, unpacked.
 *
 * @param signed the proposal as it came, which chaincodes get whole
 * @param channel the channel in its header; empty for calls to the peer as a whole
 * @param transactionId as its header claims
 * @param chaincode the chaincode in its header. The name in the payload is compared with nothing
 * @param input function and arguments
 * @param header the channel's part of the header
 * @param signature the creator's part of the header
 * @param headers both parts of the header as they came, and as they will head the transaction
 * @param payload as it will be in the transaction: without transient data
 * @param hasTransientData whether there is transient data, which only trusted peers may see
 * @param spooled the package of a large installation, which is then missing from all other components
 */
public record UnpackedProposal(
        SignedProposal signed,
        String channel,
        String transactionId,
        String chaincode,
        ChaincodeInput input,
        ChannelHeader header,
        SignatureHeader signature,
        Header headers,
        ByteString payload,
        boolean hasTransientData,
        Optional<SpooledPackage> spooled) {
    private static final String PREFIX = "error validating proposal: ";

    /** Unpacks a proposal that this process has made. */
    public static UnpackedProposal unpack(SignedProposal signed) {
        return unpack(signed, (channel, creator) -> Optional.empty());
    }

    /**
     * Unpacks a client's proposal. Thousands of short arguments or transient fields are parsed only if a member has signed them, and are charged
     * to the current call.
     *
     * @param members says why a creator is no member of a channel; it is asked only for such a dense proposal
     * @throws ProposalException if the proposal is malformed, with Fabric's text, or if it is dense and not from a member
     * @throws io.grpc.StatusRuntimeException if the memory for calls has no room for a dense proposal
     */
    public static UnpackedProposal unpack(
            SignedProposal signed, BiFunction<String, SignedData, Optional<Rejection>> members) {
        return unpack(signed, members, Optional.empty());
    }

    static UnpackedProposal unpack(SignedProposal signed, SpooledPackage spooled) {
        return unpack(
                signed,
                (channel, creator) ->
                        Optional.of(new Rejection("dense-installation", "an installation has too many fields")),
                Optional.of(spooled));
    }

    private static UnpackedProposal unpack(
            SignedProposal signed,
            BiFunction<String, SignedData, Optional<Rejection>> members,
            Optional<SpooledPackage> spooled) {
        Proposal proposal = parse("Proposal", signed.getProposalBytes(), Proposal.getDefaultInstance());
        Header header = parse("Header", proposal.getHeader(), Header.getDefaultInstance());
        ChannelHeader channel = parse("ChannelHeader", header.getChannelHeader(), ChannelHeader.getDefaultInstance());
        SignatureHeader creator =
                parse("SignatureHeader", header.getSignatureHeader(), SignatureHeader.getDefaultInstance());
        ChaincodeHeaderExtension extension = parse(
                "ChaincodeHeaderExtension", channel.getExtension(), ChaincodeHeaderExtension.getDefaultInstance());
        if (!extension.hasChaincodeId()) {
            throw new ProposalException("ChaincodeHeaderExtension.ChaincodeId is nil");
        }
        if (extension.getChaincodeId().getName().isEmpty()) {
            throw new ProposalException("ChaincodeHeaderExtension.ChaincodeId.Name is empty");
        }
        Supplier<Optional<Rejection>> stranger = () -> members.apply(
                channel.getChannelId(),
                new SignedData(creator.getCreator(), signed.getProposalBytes(), signed.getSignature()));
        ChaincodeProposalPayload payload = parseLists(
                "ChaincodeProposalPayload",
                proposal.getPayload(),
                ChaincodeProposalPayload.getDefaultInstance(),
                stranger);
        return new UnpackedProposal(
                signed,
                channel.getChannelId(),
                channel.getTxId(),
                extension.getChaincodeId().getName(),
                input(payload, stranger),
                channel,
                creator,
                header,
                Ropes.of(ChaincodeProposalPayload.newBuilder()
                        .setInput(payload.getInput())
                        .build()),
                payload.getTransientMapCount() > 0,
                spooled);
    }

    /**
     * Returns what a function makes of the names of the channel and the chaincode, without unpacking the rest.
     *
     * @throws ProposalException if the header is malformed
     */
    public static String chaincodeOf(SignedProposal signed, BinaryOperator<String> ofChannelAndName) {
        Proposal proposal = parse("Proposal", signed.getProposalBytes(), Proposal.getDefaultInstance());
        Header header = parse("Header", proposal.getHeader(), Header.getDefaultInstance());
        ChannelHeader channel = parse("ChannelHeader", header.getChannelHeader(), ChannelHeader.getDefaultInstance());
        String name = parse(
                        "ChaincodeHeaderExtension",
                        channel.getExtension(),
                        ChaincodeHeaderExtension.getDefaultInstance())
                .getChaincodeId()
                .getName();
        return ofChannelAndName.apply(channel.getChannelId(), name);
    }

    private static ChaincodeInput input(ChaincodeProposalPayload payload, Supplier<Optional<Rejection>> stranger) {
        ChaincodeInvocationSpec invocation = parseLists(
                "ChaincodeInvocationSpec", payload.getInput(), ChaincodeInvocationSpec.getDefaultInstance(), stranger);
        if (!invocation.hasChaincodeSpec()) {
            throw new ProposalException("chaincode invocation spec did not contain chaincode spec");
        }
        if (!invocation.getChaincodeSpec().hasInput()) {
            throw new ProposalException("chaincode input did not contain any input");
        }
        return invocation.getChaincodeSpec().getInput();
    }

    private static <T extends com.google.protobuf.Message> T parse(String what, ByteString bytes, T kind) {
        try {
            return BoundedParser.parse(bytes, kind);
        } catch (InvalidProtocolBufferException e) {
            throw malformed(what, e);
        }
    }

    private static <T extends com.google.protobuf.Message> T parseLists(
            String what, ByteString bytes, T kind, Supplier<Optional<Rejection>> stranger) {
        try {
            try {
                return BoundedParser.parse(bytes, kind);
            } catch (BoundedParser.TooDenseException dense) {
                stranger.get().ifPresent(why -> {
                    throw invalid(why.detail());
                });
                return BoundedParser.parse(bytes, kind, CallCharge::requireRoom);
            }
        } catch (InvalidProtocolBufferException e) {
            throw malformed(what, e);
        }
    }

    private static ProposalException malformed(String what, InvalidProtocolBufferException cause) {
        return new ProposalException("error unmarshalling " + what + ": " + cause.getMessage());
    }

    /**
     * Checks the header, all but who has signed.
     *
     * @throws ProposalException at the first fault, with Fabric's text
     */
    public void requireGoodHeader() {
        require(
                header.getType() == HeaderType.ENDORSER_TRANSACTION_VALUE
                        || header.getType() == HeaderType.CONFIG_VALUE,
                "invalid header type "
                        + Objects.requireNonNullElse(HeaderType.forNumber(header.getType()), header.getType()));
        require(header.getEpoch() == 0, "epoch is non-zero");
        require(!signature.getNonce().isEmpty(), "nonce is empty");
        require(!signature.getCreator().isEmpty(), "creator is empty");
        String expected = Hex.of(Sha256.of(signature.getNonce(), signature.getCreator()));
        require(
                transactionId.equals(expected),
                "incorrectly computed txid '" + transactionId + "' -- expected '" + expected + "'");
        require(!signed.getSignature().isEmpty(), "empty signature bytes");
    }

    private static void require(boolean good, String fault) {
        if (!good) {
            throw invalid(fault);
        }
    }

    /** A fault that is found once the proposal has been unpacked. */
    public static ProposalException invalid(String fault) {
        return new ProposalException(PREFIX + fault);
    }

    /** The function's name and its arguments. */
    public List<ByteString> arguments() {
        return input.getArgsList();
    }

    /** The function's name; empty if the call has no arguments. */
    public String function() {
        return arguments().isEmpty() ? "" : arguments().get(0).toStringUtf8();
    }

    /** The hash by which an endorsement names the proposal. */
    public ByteString hash() {
        return Sha256.of(headers.getChannelHeader(), headers.getSignatureHeader(), payload);
    }

    /** What the creator has signed. */
    public SignedData creator() {
        ByteString data = spooled.isPresent() ? spooled.get().proposalDigest() : signed.getProposalBytes();
        return new SignedData(signature.getCreator(), data, signed.getSignature(), spooled.isPresent());
    }

    /** Without arguments, which may be private. */
    @Override
    public String toString() {
        return transactionId + " for " + chaincode + " in '" + channel + "'";
    }
}
