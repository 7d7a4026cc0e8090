/**
 * Separates the regressions of a build from the bugs that a reference build has too. {@link
 * io.sunder.extension.hunt.reference.ReferenceComparison} decides which runs to make, and {@code Evidence} what they
 * show. The method is specified in {@code docs/contributing/comparisons.md}.
 */
@NullMarked
package io.sunder.extension.hunt.reference;

import org.jspecify.annotations.NullMarked;
