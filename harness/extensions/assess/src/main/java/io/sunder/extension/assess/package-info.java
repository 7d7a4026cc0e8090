/** Tries standard failures on a user's configuration, and tests the advice for what they cost. */
@NullMarked
package io.sunder.extension.assess;

import org.jspecify.annotations.NullMarked;
