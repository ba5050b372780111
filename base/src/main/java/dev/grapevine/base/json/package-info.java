/** Reads the JSON that users write, with the results that Fabric gets from Go's {@code encoding/json}. */
@NullMarked
package dev.grapevine.base.json;

import org.jspecify.annotations.NullMarked;
