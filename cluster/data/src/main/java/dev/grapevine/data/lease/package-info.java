/**
 * Leases: only one peer has each at a time. Some named peers vote about them; whoever has the word of a majority has the lease, until a time
 * before the first of these words ends ({@link dev.grapevine.data.lease.Lease}). A {@link dev.grapevine.data.lease.Voter} gives its word to one at
 * a time and keeps it over a restart. So two never have the same lease, whatever is lost, late or cut off, as long as all name the same
 * voters, voters keep their disks, and clocks run equally fast within a few per cent.
 */
@NullMarked
package dev.grapevine.data.lease;

import org.jspecify.annotations.NullMarked;
