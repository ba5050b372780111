/**
 * What all modules share: Fabric's wire schema as small value types, gossip messages that are parsed once and keep their
 * bytes, and utilities for files, metrics, rate limits and memory budgets.
 *
 * <p>The value types and {@link dev.grapevine.proto.SignedGossipMessage} are immutable, and may be used from any thread.
 * Many utilities have mutable state. For example, {@link dev.grapevine.proto.RequestQueue}, {@link
 * dev.grapevine.proto.RejectionLog} and {@link dev.grapevine.proto.InnerMessages} may be used only on the event loop.
 */
@NullMarked
package dev.grapevine.proto;

import org.jspecify.annotations.NullMarked;
