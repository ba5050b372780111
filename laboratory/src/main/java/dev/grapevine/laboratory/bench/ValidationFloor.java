package dev.grapevine.laboratory.bench;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.msp.MspIdentity;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.sign.SignatureBatch;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.laboratory.bench.rig.ChainGenerator;
import dev.grapevine.laboratory.bench.rig.ChainLoad;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import dev.grapevine.ledger.form.ParsedTransaction;
import dev.grapevine.ledger.form.TransactionParser;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.hyperledger.fabric.protos.common.Block;

/** Measures the work that no validation can avoid: a transaction's signatures and hashes, on one warm thread, with everything parsed beforehand. */
final class ValidationFloor {
    /** So many transactions use more of the signature tables than a CPU's own cache holds. */
    private static final int TRANSACTIONS = 4_000;

    /** A value of megabytes must not fill the heap. */
    private static final long MOST_BYTES = 32L << 20;

    /** The first half of the rounds compiles the code and builds the tables. */
    private static final int ROUNDS = 20;

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private record Signature(MspIdentity signer, SignedData signed) {}

    private final ChannelConfig config;
    private final List<ByteString> envelopes = new ArrayList<>();
    private final List<ByteString> creators = new ArrayList<>();
    private final List<Signature> signatures = new ArrayList<>();

    ValidationFloor(ValidChains chain, ChainLoad load) throws IOException {
        Block genesis = Input.block(chain.genesis(ValidChains.FIRST));
        config = ChannelConfig.ofBlock(genesis, SignatureProvider.fastest().withOwnCaches())
                .value();
        ChainGenerator generator = new ChainGenerator(chain, ValidChains.FIRST, load, chain.clients(load.clients()));
        Block last = generator.next(genesis.getHeader()).block();
        long wanted = Math.min(TRANSACTIONS, load.blocks() * load.transactions());
        for (long bytes = 0; envelopes.size() < wanted && bytes < MOST_BYTES; bytes += last.getSerializedSize()) {
            last = generator.next(last.getHeader()).block();
            last.getData().getDataList().forEach(this::add);
        }
    }

    private void add(ByteString envelope) {
        ParsedTransaction parsed = TransactionParser.parse(envelope);
        SignedData submission = Objects.requireNonNull(parsed.submission());
        envelopes.add(envelope);
        creators.add(submission.identity());
        add(submission);
        Objects.requireNonNull(parsed.invocation()).endorsements().forEach(this::add);
    }

    private void add(SignedData signed) {
        signatures.add(
                new Signature(config.msps().deserializeAny(signed.identity()).value(), signed));
    }

    Map<String, Object> measure() {
        double verifying = microsEach(this::verify);
        double hashing = microsEach(this::hash);
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("provider", config.provider().name());
        figures.put("signatures_us", verifying);
        figures.put("hashes_us", hashing);
        figures.put("floor_us", verifying + hashing);
        return figures;
    }

    private double microsEach(Runnable work) {
        long start = 0;
        for (int round = 0; round < ROUNDS; round++) {
            start = round == ROUNDS / 2 ? THREADS.getCurrentThreadCpuTime() : start;
            work.run();
        }
        return (THREADS.getCurrentThreadCpuTime() - start) / (1e3 * envelopes.size() * ROUNDS / 2);
    }

    /** Verifying a signature includes the hash of its message. */
    private void verify() {
        SignatureBatch batch = new SignatureBatch();
        List<BooleanSupplier> results = signatures.stream()
                .map(one -> one.signer()
                        .verifyIn(batch, one.signed().signature(), one.signed().data()))
                .toList();
        if (!results.stream().allMatch(BooleanSupplier::getAsBoolean)) {
            throw new CommandFailure("a generated signature is invalid, so the results are meaningless");
        }
    }

    /** The block's data hash covers each envelope, and a transaction ID is the hash of the creator and a short nonce. */
    private void hash() {
        ByteString unused = Sha256.of(envelopes);
        creators.forEach(Sha256::of);
    }
}
