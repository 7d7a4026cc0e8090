/** Finds the installed extensions, and names the bundled one that is missing. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.extension;
