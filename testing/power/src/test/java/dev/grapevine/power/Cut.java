package dev.grapevine.power;

import java.nio.file.Path;
import java.util.List;

/**
 * What a power cut leaves.
 *
 * @param image what the disk has received
 * @param writtenBack the unsynced files that have reached the disk too
 * @param reported the number of the procedure's steps that had been reported as done
 * @param moment says when the power failed
 */
record Cut(Path image, List<CachedFile> writtenBack, int reported, String moment) {
    /** A file, and a copy of what the page cache had of it. */
    record CachedFile(Path file, Path content) {}
}
