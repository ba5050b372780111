package dev.grapevine.crypto.config;

import java.util.List;
import org.hyperledger.fabric.protos.common.Config;

/**
 * The outcome of an update, once it has its signatures.
 *
 * @param result the next configuration, which {@link ChannelConfig#followedBy} has yet to check
 * @param modPolicies the policies that the signatures must satisfy
 */
public record UpdatePreview(Config result, List<ModPolicy> modPolicies) {}
