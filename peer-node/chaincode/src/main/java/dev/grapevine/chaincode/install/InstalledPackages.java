package dev.grapevine.chaincode.install;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.definition.PackageId;
import java.util.List;
import java.util.Optional;

/** Where installed packages are kept. Safe from any thread. */
public interface InstalledPackages {
    /** The ids of all packages, in order. */
    List<PackageId> ids();

    /** The file of a package; empty if it is not installed. */
    Optional<ByteString> file(PackageId id);

    /** As {@link #file}, but the bytes need not be on the heap. */
    default Optional<Archive.Packed> archive(PackageId id) {
        return file(id).map(Archive.Packed::of);
    }

    /** Keeps a package; returns once it is durable. */
    void add(ChaincodePackage installed);
}
