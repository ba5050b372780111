package dev.grapevine.ledger.rocks;

import dev.grapevine.proto.ChannelId;
import java.nio.file.Path;

/**
 * The layout of a peer's ledgers: the files and directories in {@code ledgers/CHANNEL}. Their names are part of the storage format.
 * {@link ChannelMarks} and {@link ChannelFolders} describe the other entries of {@code ledgers}.
 */
public enum LedgerFile {
    /** The RocksDB database. */
    DATABASE("chain"),
    /** See {@link HeightMark}. */
    HEIGHT("height"),
    /** This empty file says that the peer has left the channel. */
    LEFT("left"),
    /** See {@link DamageMark}. */
    DAMAGED("damaged"),
    /** The time of the last verification, and the position of an unfinished one. */
    VERIFIED("verified"),
    /** A directory for each snapshot that has been requested. */
    SNAPSHOT_REQUESTS("snapshots"),
    /** The database that a repair is building; see {@link Replacement}. */
    REPAIR("repair"),
    /** The database that a repair has completed and not yet moved into place. */
    REPAIRED("repaired"),
    /** The other peers whose validation results differ. */
    DISAGREEMENTS("disagreements"),
    /** The heights from which the rules of each release of Fabric apply. */
    RULES("fabric-rules"),
    /** See {@link PreResetHeight}. */
    PRE_RESET_HEIGHT("__preResetHeight"),
    /** The height up to which a replaced Go peer's blocks are ignored after a rollback. */
    GO_HEIGHT_AT_ROLLBACK("go-height-at-rollback"),
    /** The list of a replaced Go peer's private files at their last import. */
    IMPORTED_PRIVATE_FILES("transient-store-taken"),
    /** This file is written and deleted to find out whether the disk works; see {@link DiskTrial}. */
    TRIAL("trial");

    /** The name of the directory of all ledgers, in a peer's or a shadow's directory. */
    public static final String ROOT = "ledgers";

    private final String fileName;

    LedgerFile(String fileName) {
        this.fileName = fileName;
    }

    /** The directory of all ledgers in a peer's or a shadow's directory. */
    public static Path rootIn(Path storage) {
        return storage.resolve(ROOT);
    }

    public String fileName() {
        return fileName;
    }

    /** This entry in a channel's directory. */
    public Path in(Path channelDirectory) {
        return channelDirectory.resolve(fileName);
    }

    /** This entry of a channel in a peer's directory. */
    public Path in(Path storage, ChannelId channel) {
        return in(rootIn(storage).resolve(channel.name()));
    }

    /** This entry of the channel that has the given database. */
    public Path beside(Path database) {
        return database.resolveSibling(fileName);
    }
}
