/** Small utilities that know nothing of Fabric. */
@NullMarked
package dev.grapevine.base;

import org.jspecify.annotations.NullMarked;
