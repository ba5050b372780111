/** Applications on Fabric's official client libraries, which know one peer only. */
@NullMarked
package dev.grapevine.interop.application;

import org.jspecify.annotations.NullMarked;
