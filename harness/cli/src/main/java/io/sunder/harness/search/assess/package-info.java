/** Tries standard failures on a user's configuration, and tests the advice for what they cost. */
@NullMarked
package io.sunder.harness.search.assess;

import org.jspecify.annotations.NullMarked;
