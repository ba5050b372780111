/**
 * Files that people write: YAML in any encoding that editors save, values as they were typed, and misspelt keys. No class here knows the
 * meaning of a key.
 */
@NullMarked
package dev.grapevine.base.yaml;

import org.jspecify.annotations.NullMarked;
