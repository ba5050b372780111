/** The record of heights from which lag is judged. */
@NullMarked
package dev.grapevine.state.lag;

import org.jspecify.annotations.NullMarked;
