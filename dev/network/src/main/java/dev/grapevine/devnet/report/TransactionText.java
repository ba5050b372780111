package dev.grapevine.devnet.report;

import com.google.protobuf.ByteString;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.access.CommittedTransaction;
import dev.grapevine.ledger.access.TransactionReader;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.explain.Explanation;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/** Describes a committed transaction. */
public record TransactionText(CommittedTransaction transaction) {
    private static final int PART_LENGTH = 120;
    private static final int SHOWN_ARGUMENTS = 20;

    /** Returns a call like {@code basic ReadAsset(asset1)}. */
    static String call(String chaincode, List<ByteString> words) {
        String name = ClientText.name(ByteString.copyFromUtf8(chaincode));
        if (words.isEmpty()) {
            return name;
        }
        String function = name + " " + ClientText.of(words.get(0));
        // The arguments of a deployment are binary.
        return chaincode.equals(DefinitionKeys.LIFECYCLE)
                ? function
                : function
                        + words.stream()
                                .skip(1)
                                .limit(SHOWN_ARGUMENTS)
                                .map(ClientText::value)
                                .collect(Collectors.joining(
                                        ", ", "(", words.size() > SHOWN_ARGUMENTS + 1 ? ", …)" : ")"));
    }

    static String shortened(String part) {
        return ClientText.shortened(part, PART_LENGTH);
    }

    public String call() {
        return transaction.isValid() && transaction.chaincode().isEmpty()
                ? "channel configuration"
                : call(transaction.chaincode(), transaction.arguments());
    }

    /** Returns the contract's return value, or an empty text. */
    public String result() {
        ByteString result = TransactionReader.result(transaction.envelope());
        return result.isEmpty() ? "" : ClientText.value(result);
    }

    /** Returns why the transaction is invalid, or an empty text if it is valid. */
    public String explanation(ChannelLedger ledger) {
        try {
            return transaction.isValid()
                    ? ""
                    : Outcomes.await(ledger.explain(transaction.place()), "the ledger")
                            .map(Explanation::reason)
                            .orElse("");
        } catch (IOException e) {
            return "The explanation cannot be read: " + e.getMessage();
        }
    }

    public String line(ChannelId channel, ChannelLedger ledger) {
        String result = result();
        return channel + " " + transaction.place() + " " + transaction.code() + " " + shortened(call())
                + (result.isEmpty() ? "" : " -> " + shortened(result))
                + (transaction.isValid() ? "" : ": " + explanation(ledger));
    }
}
