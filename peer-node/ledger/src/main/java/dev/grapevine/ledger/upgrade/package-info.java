/**
 * The one-time migrations of a ledger. {@link dev.grapevine.ledger.upgrade.LedgerUpgrade} lists them in their order.
 * Only the code that opens a ledger uses this package. The other stores convert themselves as they are opened, with
 * {@code FormatOneMigration} for a {@code FileLedger} and {@code LegacyBlockFile} for the development orderer.
 *
 * <p>Some old data is never converted, because that would rewrite every block, archive or backup, or would need the
 * other members. These classes read it as it is:
 *
 * <ul>
 *   <li>blocks and history: {@code BlockRows}, {@code BlockStore.isIndexed}, {@code KeyHistory}, {@code Explanations}
 *   <li>archives and backups: {@code ArchiveNote}, {@code BlockArchive}, {@code BlockRemains}, {@code Restore},
 *       {@code PurgedBackups}, {@code Erasure.isOrdered}
 *   <li>private data: {@code PurgeHeights}, {@code TransientStore}
 *   <li>shared data and leases: {@code EarlierData}, {@code SavedScope}, {@code VotesEncoding}, {@code Voter}
 * </ul>
 */
@NullMarked
package dev.grapevine.ledger.upgrade;

import org.jspecify.annotations.NullMarked;
