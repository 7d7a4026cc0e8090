/** What a hunt has executed of the target's code, and of the lines in which it differs from a reference. */
@NullMarked
package io.sunder.extension.hunt.coverage;

import org.jspecify.annotations.NullMarked;
