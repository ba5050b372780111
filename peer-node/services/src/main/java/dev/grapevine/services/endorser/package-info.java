/** {@code protos.Endorser}: proposals go to the system chaincodes CSCC and QSCC, or to the chaincodes that this peer hosts. */
@NullMarked
package dev.grapevine.services.endorser;

import org.jspecify.annotations.NullMarked;
