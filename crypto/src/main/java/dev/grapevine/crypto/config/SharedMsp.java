package dev.grapevine.crypto.config;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.Verdict;
import java.util.Objects;
import org.hyperledger.fabric.protos.msp.MSPConfig;
import org.jspecify.annotations.Nullable;

/**
 * Gives one MSP to all configurations that define it with the same bytes, version, provider and rules, so that its certificates are checked and kept once
 * for all channels. An instance lasts only while a configuration holds it. This class is safe from any thread.
 */
final class SharedMsp {
    private static final Interner<SharedMsp> IN_USE = Interners.newWeakInterner();

    private final MSPConfig config;
    private final MspVersion version;
    private final SignatureProvider provider;
    private final FabricRules rules;
    private @Nullable Msp msp;

    private SharedMsp(MSPConfig config, MspVersion version, SignatureProvider provider, FabricRules rules) {
        // A slice would retain the block of the first configuration.
        this.config = MSPConfig.newBuilder()
                .setType(config.getType())
                .setConfig(ByteString.copyFrom(config.getConfig().asReadOnlyByteBuffer()))
                .build();
        this.version = version;
        this.provider = provider;
        this.rules = rules;
    }

    static SharedMsp of(MSPConfig config, MspVersion version, SignatureProvider provider, FabricRules rules) {
        return IN_USE.intern(new SharedMsp(config, version, provider, rules));
    }

    /** Returns the MSP. Neither a refusal nor a result that depends on the time is reused. */
    synchronized Verdict<Msp> setUp() {
        if (msp != null && !msp.hasReadClock()) {
            return Verdict.accepted(msp);
        }
        Verdict<Msp> fresh = Msp.of(config, version, provider, rules);
        msp = fresh.accepted().orElse(null);
        return fresh;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SharedMsp that
                && config.equals(that.config)
                && version == that.version
                && rules == that.rules
                && provider.equals(that.provider);
    }

    @Override
    public int hashCode() {
        return Objects.hash(config.getConfig(), version, provider, rules);
    }
}
