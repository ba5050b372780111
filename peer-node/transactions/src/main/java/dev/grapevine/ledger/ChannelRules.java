package dev.grapevine.ledger;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.release.AnyRelease;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureBatch;
import dev.grapevine.ledger.endorsement.Signatures;
import dev.grapevine.ledger.endorsement.Signer;
import dev.grapevine.ledger.form.Invocation;
import dev.grapevine.ledger.form.ParsedTransaction;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.ledger.reason.Reason;
import dev.grapevine.proto.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.ConfigEnvelope;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;

/**
 * One configuration of a channel, as far as transactions are examined under it. The cache of checked identities ends with the configuration. Safe
 * from any thread.
 */
public final class ChannelRules {
    /** Transactions that a worker examines in one go: some milliseconds. */
    private static final int PART = 32;

    private final ChannelConfig config;
    private final ByteString channel;
    private final Signatures signatures;
    private final boolean dependsOnRelease;

    /** The same configuration under other releases. Only a block that may be disputed needs them. */
    private final Map<FabricRules, Verdict<ChannelRules>> others = new ConcurrentHashMap<>();

    private record Submitted(ParsedTransaction parsed, Supplier<Optional<Reason>> fault) {}

    public ChannelRules(ChannelConfig config) {
        this.config = config;
        this.channel = ByteString.copyFromUtf8(config.channel().name());
        this.signatures = new Signatures(config.msps());
        this.dependsOnRelease = config.dependsOnRelease();
    }

    Signatures signatures() {
        return signatures;
    }

    public ChannelConfig config() {
        return config;
    }

    /** Whether some release reads the configuration differently, so that any transaction may be disputed. */
    boolean dependsOnRelease() {
        return dependsOnRelease;
    }

    /** Returns this configuration under the rules of a release, unless that release refuses it. */
    Verdict<ChannelRules> under(FabricRules release) {
        return release == config.rules()
                ? Verdict.accepted(this)
                : others.computeIfAbsent(
                        release, absent -> config.under(release).map(ChannelRules::new));
    }

    /**
     * The rules that follow from a configuration in a block.
     *
     * @param envelope a serialised common.ConfigEnvelope
     * @throws UndecidableException if that may not follow
     */
    ChannelRules next(ByteString envelope, long block) {
        Verdict<ChannelConfig> next = parse(envelope).then(config::next);
        if (!next.isAccepted()) {
            throw new UndecidableException("the configuration in block " + Long.toUnsignedString(block)
                    + " cannot follow the current one: " + next.rejection());
        }
        return new ChannelRules(next.value());
    }

    /** As {@link #next}, for a configuration that has been found valid before. Its authorisation is not checked again. */
    ChannelRules accept(ByteString envelope, long block) {
        Verdict<ChannelConfig> next = parse(envelope)
                .then(parsed -> AnyRelease.read(
                        config.rules(),
                        release -> ChannelConfig.of(config.channel(), parsed.getConfig(), config.provider(), release)));
        if (!next.isAccepted()) {
            throw new UndecidableException("the configuration in block " + Long.toUnsignedString(block)
                    + " is not supported: " + next.rejection() + ". Join the channel from a later snapshot");
        }
        return new ChannelRules(next.value());
    }

    private static Verdict<ConfigEnvelope> parse(ByteString envelope) {
        try {
            return Verdict.accepted(ChannelConfig.parseEnvelope(envelope));
        } catch (InvalidProtocolBufferException e) {
            return Verdict.rejected("malformed-config", "not a ConfigEnvelope: " + e.getMessage());
        }
    }

    /**
     * To be asked before any transaction but a configuration is judged.
     *
     * @throws UndecidableException if the channel still has the rules of Fabric 1, or an MSP that cannot verify its members
     */
    void requireJudgeable() {
        config.msps().unusable().ifPresent(why -> {
            throw new UndecidableException("the channel's configuration is not supported: " + why);
        });
        if (!config.application().capabilities().hasValidationOf20()) {
            throw new UndecidableException("the channel's application capabilities are "
                    + config.application().capabilities().names()
                    + ", and this peer validates only V2_0 and V2_5. Once the channel has enabled one of them, take"
                    + " over a Go peer's directory, or join from a snapshot");
        }
    }

    /** Checks form and signatures of all transactions. Costs some elliptic-curve verifications for each. */
    public ExaminedBlock examine(Block block) {
        return new ExaminedBlock(block, this, examine(block.getData().getDataList()));
    }

    /**
     * The same on other threads.
     *
     * @param workers where the work is done, some transactions at a time
     */
    public CompletableFuture<ExaminedBlock> examine(Block block, Executor workers) {
        List<ByteString> entries = block.getData().getDataList();
        List<CompletableFuture<List<ExaminedTransaction>>> parts = new ArrayList<>();
        int size = partSize(entries.size());
        for (int start = 0; start < entries.size(); start += size) {
            List<ByteString> part = entries.subList(start, Math.min(start + size, entries.size()));
            parts.add(CompletableFuture.supplyAsync(() -> examine(part), workers));
        }
        return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
                .thenApply(done -> new ExaminedBlock(
                        block,
                        this,
                        parts.stream().flatMap(part -> part.join().stream()).toList()));
    }

    /** An Idemix proof takes longer than a whole part of other transactions, so on such a channel even a small block is spread over all cores. */
    private int partSize(int transactions) {
        return config.msps().hasIdemix()
                ? Math.min(PART, Math.max(1, transactions / Runtime.getRuntime().availableProcessors()))
                : PART;
    }

    ExaminedTransaction examine(ByteString entry) {
        return examine(List.of(entry)).getFirst();
    }

    /** The creators' signatures are verified together, and then the endorsements of those transactions that have no fault so far. */
    private List<ExaminedTransaction> examine(List<ByteString> entries) {
        SignatureBatch creators = new SignatureBatch();
        List<Submitted> submitted = entries.stream()
                .map(TransactionParser::parse)
                .map(parsed -> new Submitted(parsed, fault(parsed, creators)))
                .toList();
        SignatureBatch endorsements = new SignatureBatch();
        List<Supplier<ExaminedTransaction>> endorsed = submitted.stream()
                .map(one -> examined(one.parsed(), one.fault().get().orElse(null), endorsements))
                .toList();
        return endorsed.stream().map(Supplier::get).toList();
    }

    private Supplier<Optional<Reason>> fault(ParsedTransaction parsed, SignatureBatch batch) {
        SignedData submission = parsed.submission();
        if (submission == null) {
            return fault(parsed.headerFault(), parsed.flaw());
        }
        if (!parsed.channel().equals(channel)) {
            // Only a dishonest ordering service puts a transaction of another channel here. Go checks its creator
            // against that one.
            return fault(
                    TxValidationCode.BAD_CREATOR_SIGNATURE,
                    "The transaction is addressed to channel " + ClientText.name(parsed.channel()) + ", not to "
                            + config.channel() + ".");
        }
        BooleanSupplier byMember = signatures.isByMember(submission, batch);
        Supplier<Optional<Reason>> ofEnvelope = fault(parsed.envelopeFault(), parsed.flaw());
        return () -> byMember.getAsBoolean()
                ? ofEnvelope.get()
                : signatures.whyUndecidable(submission).or(() -> Optional.of(signatures.whyNotByMember(submission)));
    }

    private static Supplier<Optional<Reason>> fault(TxValidationCode code, String text) {
        return code == TxValidationCode.VALID ? Optional::empty : () -> Optional.of(new Reason(code, text));
    }

    private Supplier<ExaminedTransaction> examined(
            ParsedTransaction parsed, @Nullable Reason fault, SignatureBatch batch) {
        SignedData submission = parsed.submission();
        boolean ofCreator = submission != null && signatures.dependsOnRelease(submission);
        if (fault != null) {
            return () -> new ExaminedTransaction(parsed.id(), fault, null, null, List.of(), ofCreator);
        }
        Invocation invocation = parsed.invocation();
        List<SignedData> endorsements =
                invocation != null && invocation.fault() == null ? invocation.endorsements() : List.of();
        Supplier<List<Signer>> endorsers = signatures.signers(endorsements, batch);
        boolean depends = ofCreator || endorsements.stream().anyMatch(signatures::dependsOnRelease);
        return () -> new ExaminedTransaction(
                parsed.id(), null, parsed.configuration(), invocation, endorsers.get(), depends);
    }
}
