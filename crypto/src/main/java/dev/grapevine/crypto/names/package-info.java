/** The syntax of the hosts, URIs, mailboxes and address ranges in a certificate, as Go reads it. */
@NullMarked
package dev.grapevine.crypto.names;

import org.jspecify.annotations.NullMarked;
