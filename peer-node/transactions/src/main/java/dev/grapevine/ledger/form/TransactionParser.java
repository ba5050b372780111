package dev.grapevine.ledger.form;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.MessageType;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.proto.Hex;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.Transaction;
import org.hyperledger.fabric.protos.peer.TransactionAction;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;

/** Takes the entries of blocks apart. Needs neither keys nor state, so that any thread may do it at any time. */
public final class TransactionParser {
    private static final MessageType ENVELOPE = MessageType.of(Envelope.getDescriptor());
    private static final MessageType PAYLOAD = MessageType.of(Payload.getDescriptor());
    private static final MessageType CHANNEL_HEADER = MessageType.of(ChannelHeader.getDescriptor());
    private static final MessageType SIGNATURE_HEADER = MessageType.of(SignatureHeader.getDescriptor());
    private static final MessageType TRANSACTION = MessageType.of(Transaction.getDescriptor());
    private static final MessageType ACTION_PAYLOAD = MessageType.of(ChaincodeActionPayload.getDescriptor());
    private static final MessageType RESPONSE = MessageType.of(ProposalResponsePayload.getDescriptor());

    private TransactionParser() {}

    /** Reads a serialised common.Envelope. Never throws: malformed bytes yield a fault code. */
    public static ParsedTransaction parse(ByteString entry) {
        Fields envelope = Fields.read(ENVELOPE, entry);
        if (envelope == null) {
            return ParsedTransaction.illegible(
                    ByteString.EMPTY,
                    TxValidationCode.INVALID_OTHER_REASON,
                    "The entry of the block is not an envelope.");
        }
        ByteString signed = envelope.bytes(Envelope.PAYLOAD_FIELD_NUMBER);
        Fields payload = Fields.read(PAYLOAD, signed);
        if (payload == null) {
            return ParsedTransaction.illegible(
                    ByteString.EMPTY, TxValidationCode.BAD_PAYLOAD, "The payload of the envelope is malformed.");
        }
        Headers headers = Headers.of(payload.message(Payload.HEADER_FIELD_NUMBER));
        if (headers == null) {
            return ParsedTransaction.illegible(
                    ByteString.EMPTY,
                    TxValidationCode.BAD_COMMON_HEADER,
                    "The header of the payload is missing, or its channel header is malformed.");
        }
        String flaw = headers.flaw();
        if (flaw != null) {
            return ParsedTransaction.illegible(headers.id(), TxValidationCode.BAD_COMMON_HEADER, flaw);
        }
        SignedData submission =
                new SignedData(headers.creator(), signed, envelope.bytes(Envelope.SIGNATURE_FIELD_NUMBER));
        return parse(headers, submission, payload.bytes(Payload.DATA_FIELD_NUMBER));
    }

    /**
     * The id under which an entry of a block is indexed, valid or not: the claimed id, else the id computed from nonce and creator. Empty if its
     * headers cannot be read.
     */
    public static ByteString id(ByteString entry) {
        return headers(entry).map(Headers::id).orElse(ByteString.EMPTY);
    }

    /** The time at which the creator claims to have made a transaction; the epoch if it claims none. */
    public static Instant time(ByteString entry) {
        return headers(entry).map(Headers::time).orElse(Instant.EPOCH);
    }

    /**
     * Reads an entry that a peer has marked VALID. It checks nothing, because earlier releases of Fabric accepted forms that today's rules refuse.
     *
     * @throws UndecidableException if the entry's effects cannot be read
     */
    public static ParsedTransaction parseValid(ByteString entry) {
        Optional<Fields> payload = payload(entry);
        Headers headers = payload.map(found -> Headers.of(found.message(Payload.HEADER_FIELD_NUMBER)))
                .orElseThrow(TransactionParser::unreadable);
        ByteString configuration = headers.type() == HeaderType.CONFIG_VALUE
                ? payload.orElseThrow().bytes(Payload.DATA_FIELD_NUMBER)
                : null;
        Invocation invocation = headers.type() == HeaderType.ENDORSER_TRANSACTION_VALUE
                ? action(payload)
                        .map(action -> Invocation.ofValid(headers.time(), action))
                        .orElseThrow(TransactionParser::unreadable)
                : null;
        return new ParsedTransaction(
                headers.id(),
                TxValidationCode.VALID,
                headers.forChannel(),
                null,
                TxValidationCode.VALID,
                configuration,
                invocation,
                "");
    }

    private static UndecidableException unreadable() {
        return new UndecidableException(
                "a transaction that is stored as VALID cannot be read. Join the channel from a later snapshot");
    }

    /** The reads and writes of a transaction that is known to be valid. Unlike {@link #parse}, this computes no hash. */
    public static Optional<ReadWriteSet> changes(ByteString entry) {
        return action(payload(entry))
                .map(action -> ReadWriteSet.read(action.bytes(ChaincodeAction.RESULTS_FIELD_NUMBER)));
    }

    private static Optional<Fields> action(Optional<Fields> ofEnvelope) {
        return ofEnvelope
                .map(payload -> Fields.read(TRANSACTION, payload.bytes(Payload.DATA_FIELD_NUMBER)))
                .flatMap(transaction -> transaction.messages(Transaction.ACTIONS_FIELD_NUMBER).stream()
                        .findFirst())
                .map(action -> Fields.read(ACTION_PAYLOAD, action.bytes(TransactionAction.PAYLOAD_FIELD_NUMBER)))
                .map(payload -> payload.message(ChaincodeActionPayload.ACTION_FIELD_NUMBER))
                .map(endorsed -> Fields.read(
                        RESPONSE, endorsed.bytes(ChaincodeEndorsedAction.PROPOSAL_RESPONSE_PAYLOAD_FIELD_NUMBER)))
                .map(response ->
                        Fields.read(Invocation.ACTION, response.bytes(ProposalResponsePayload.EXTENSION_FIELD_NUMBER)));
    }

    private static Optional<Fields> payload(ByteString entry) {
        return Optional.ofNullable(Fields.read(ENVELOPE, entry))
                .map(envelope -> Fields.read(PAYLOAD, envelope.bytes(Envelope.PAYLOAD_FIELD_NUMBER)));
    }

    private static Optional<Headers> headers(ByteString entry) {
        return payload(entry).map(payload -> Headers.of(payload.message(Payload.HEADER_FIELD_NUMBER)));
    }

    /** The content of a genesis block's entry, a serialised common.ConfigEnvelope. Nobody has to have signed it. */
    public static Optional<ByteString> genesisConfiguration(ByteString entry) {
        return payload(entry).map(payload -> payload.bytes(Payload.DATA_FIELD_NUMBER));
    }

    private static ParsedTransaction parse(Headers headers, SignedData submission, ByteString data) {
        return switch (headers.type()) {
            case HeaderType.CONFIG_VALUE ->
                data.isEmpty()
                        ? faulty(
                                headers,
                                submission,
                                TxValidationCode.INVALID_CONFIG_TRANSACTION,
                                "The configuration transaction is empty.")
                        : new ParsedTransaction(
                                headers.id(),
                                TxValidationCode.VALID,
                                headers.forChannel(),
                                submission,
                                TxValidationCode.VALID,
                                data,
                                null,
                                "");
            case HeaderType.ENDORSER_TRANSACTION_VALUE -> invocation(headers, submission, data);
            default ->
                faulty(
                        headers,
                        submission,
                        TxValidationCode.UNSUPPORTED_TX_PAYLOAD,
                        "The transaction is a configuration update, which the ordering service should have turned into a configuration.");
        };
    }

    private static ParsedTransaction faulty(
            Headers headers, SignedData submission, TxValidationCode fault, String flaw) {
        return new ParsedTransaction(
                headers.id(), TxValidationCode.VALID, headers.forChannel(), submission, fault, null, null, flaw);
    }

    private static ParsedTransaction invocation(Headers headers, SignedData submission, ByteString data) {
        if (!headers.claimedId().equals(headers.computedId())) {
            return faulty(
                    headers,
                    submission,
                    TxValidationCode.BAD_PROPOSAL_TXID,
                    "The transaction ID is " + ClientText.quoted(headers.claimedId())
                            + ", but the hash of its nonce and creator is "
                            + headers.computedId().toStringUtf8() + ".");
        }
        Fields transaction = data.isEmpty() ? null : Fields.read(TRANSACTION, data);
        if (transaction == null) {
            return malformed(headers, submission, "The data of the payload is empty, or is not a transaction.");
        }
        List<Fields> actions = transaction.messages(Transaction.ACTIONS_FIELD_NUMBER);
        return actions.size() == 1
                ? invocation(headers, submission, actions.get(0))
                : malformed(headers, submission, "The transaction has " + actions.size() + " actions instead of one.");
    }

    private static ParsedTransaction malformed(Headers headers, SignedData submission, String flaw) {
        return faulty(headers, submission, TxValidationCode.INVALID_ENDORSER_TRANSACTION, flaw);
    }

    private static ParsedTransaction invocation(Headers headers, SignedData submission, Fields action) {
        ByteString header = action.bytes(TransactionAction.HEADER_FIELD_NUMBER);
        Fields signatureHeader = Fields.read(SIGNATURE_HEADER, header);
        if (signatureHeader == null || !Headers.isSignatureHeaderGood(signatureHeader)) {
            return malformed(
                    headers, submission, "The header of the action is malformed, or lacks its nonce or creator.");
        }
        Fields payload = Fields.read(ACTION_PAYLOAD, action.bytes(TransactionAction.PAYLOAD_FIELD_NUMBER));
        if (payload == null) {
            return malformed(headers, submission, "The payload of the action is malformed.");
        }
        Fields endorsed = payload.message(ChaincodeActionPayload.ACTION_FIELD_NUMBER);
        ByteString proposal = payload.bytes(ChaincodeActionPayload.CHAINCODE_PROPOSAL_PAYLOAD_FIELD_NUMBER);
        if (endorsed == null || proposal.isEmpty()) {
            return malformed(
                    headers,
                    submission,
                    "The action lacks " + (endorsed == null ? "the endorsed response." : "the proposal."));
        }
        Fields response =
                Fields.read(RESPONSE, endorsed.bytes(ChaincodeEndorsedAction.PROPOSAL_RESPONSE_PAYLOAD_FIELD_NUMBER));
        if (response == null) {
            return malformed(headers, submission, "The endorsed response is malformed.");
        }
        if (!response.bytes(ProposalResponsePayload.PROPOSAL_HASH_FIELD_NUMBER)
                .equals(Sha256.of(headers.channelHeader(), header, proposal))) {
            return malformed(
                    headers,
                    submission,
                    "The endorsed response has the hash of another proposal than the one in the transaction.");
        }
        return new ParsedTransaction(
                headers.id(),
                TxValidationCode.VALID,
                headers.forChannel(),
                submission,
                TxValidationCode.VALID,
                null,
                Invocation.of(headers.extension(), headers.time(), endorsed, response),
                "");
    }

    /** The two headers of an envelope, as far as they can be read. */
    private record Headers(
            ByteString channelHeader,
            Fields channel,
            @Nullable Fields signature) {
        static @Nullable Headers of(@Nullable Fields header) {
            if (header == null) {
                return null;
            }
            ByteString serialized = header.bytes(Header.CHANNEL_HEADER_FIELD_NUMBER);
            Fields channel = Fields.read(CHANNEL_HEADER, serialized);
            return channel == null
                    ? null
                    : new Headers(
                            serialized,
                            channel,
                            Fields.read(SIGNATURE_HEADER, header.bytes(Header.SIGNATURE_HEADER_FIELD_NUMBER)));
        }

        Instant time() {
            return EntryParts.timeOf(channel);
        }

        /** Returns a sentence about the first fault of the headers, or null if they have none. */
        @Nullable
        String flaw() {
            boolean knownType = type() == HeaderType.CONFIG_VALUE
                    || type() == HeaderType.CONFIG_UPDATE_VALUE
                    || type() == HeaderType.ENDORSER_TRANSACTION_VALUE;
            if (!knownType) {
                return "The channel header has the type " + type() + ", which does not belong in a block.";
            }
            long epoch = channel.number(ChannelHeader.EPOCH_FIELD_NUMBER);
            if (epoch != 0) {
                return "The channel header has the epoch " + Long.toUnsignedString(epoch) + " instead of 0.";
            }
            return signature != null && isSignatureHeaderGood(signature)
                    ? null
                    : "The signature header is malformed, or lacks its nonce or creator.";
        }

        static boolean isSignatureHeaderGood(Fields header) {
            return !header.bytes(SignatureHeader.NONCE_FIELD_NUMBER).isEmpty()
                    && !header.bytes(SignatureHeader.CREATOR_FIELD_NUMBER).isEmpty();
        }

        int type() {
            return (int) channel.number(ChannelHeader.TYPE_FIELD_NUMBER);
        }

        ByteString forChannel() {
            return channel.bytes(ChannelHeader.CHANNEL_ID_FIELD_NUMBER);
        }

        ByteString extension() {
            return channel.bytes(ChannelHeader.EXTENSION_FIELD_NUMBER);
        }

        ByteString creator() {
            return signature == null ? ByteString.EMPTY : signature.bytes(SignatureHeader.CREATOR_FIELD_NUMBER);
        }

        ByteString claimedId() {
            return channel.bytes(ChannelHeader.TX_ID_FIELD_NUMBER);
        }

        ByteString computedId() {
            return signature == null
                    ? ByteString.EMPTY
                    : ByteString.copyFromUtf8(
                            Hex.of(Sha256.of(signature.bytes(SignatureHeader.NONCE_FIELD_NUMBER), creator())));
        }

        ByteString id() {
            return claimedId().isEmpty() ? computedId() : claimedId();
        }
    }
}
