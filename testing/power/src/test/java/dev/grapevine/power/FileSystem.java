package dev.grapevine.power;

import java.io.IOException;
import java.nio.file.Path;

/** The file systems under test. Each writes its journal as seldom as it can, so that a cut loses all that it may lose. */
enum FileSystem {
    EXT4("loop,commit=600,noinit_itable"),
    XFS("loop,nouuid");

    final String mountOptions;

    FileSystem(String mountOptions) {
        this.mountOptions = mountOptions;
    }

    /** Creates a sparse image. XFS needs at least 300 MB. */
    void format(Path image) throws IOException {
        Programs.run("truncate", "--size=1G", image);
        switch (this) {
            case EXT4 -> Programs.run("mkfs.ext4", "-q", "-E", "lazy_itable_init=1,lazy_journal_init=1", image);
            case XFS -> Programs.run("mkfs.xfs", "-q", image);
        }
        Programs.run("fallocate", "--dig-holes", image);
    }
}
