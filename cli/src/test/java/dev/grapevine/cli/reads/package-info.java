/** Tests that every way to read a ledger gives a healthy peer's answer or an error, whatever has happened to the peer. */
@NullMarked
package dev.grapevine.cli.reads;

import org.jspecify.annotations.NullMarked;
