/**
 * Compares this peer's validation results with those of other peers. {@link dev.grapevine.replication.agreement.AgreementWatch} decides whom to ask
 * and when, a {@code PeerComparison} compares one peer, and {@code Disagreements} decides whether this peer has forked. The blocks are
 * requested with Fabric's state transfer messages, so Go peers respond too. Everything runs on the event loop.
 */
@NullMarked
package dev.grapevine.replication.agreement;

import org.jspecify.annotations.NullMarked;
