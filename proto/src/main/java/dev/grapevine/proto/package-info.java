/**
 * Fabric's wire schema as small value types, gossip messages that are parsed once and keep their bytes, and the limits
 * on a peer's requests.
 *
 * <p>The value types and {@link dev.grapevine.proto.SignedGossipMessage} are immutable, and may be used from any thread.
 * Other classes have mutable state. For example, {@link dev.grapevine.proto.RequestQueue}, {@link
 * dev.grapevine.proto.metrics.RejectionLog} and {@link dev.grapevine.proto.InnerMessages} may be used only on the event loop.
 */
@NullMarked
package dev.grapevine.proto;

import org.jspecify.annotations.NullMarked;
