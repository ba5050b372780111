/**
 * Turns an offline command that root runs into a process of the peer's user. A command calls {@link dev.grapevine.cli.user.PeerUser} after it
 * has read its configuration and keys, and before it opens a peer's directory or starts a thread that will.
 *
 * <p>Root's own steps never pass an entry that the user can replace. {@link dev.grapevine.cli.user.Route} finds where that part of a path ends.
 */
@NullMarked
package dev.grapevine.cli.user;

import org.jspecify.annotations.NullMarked;
