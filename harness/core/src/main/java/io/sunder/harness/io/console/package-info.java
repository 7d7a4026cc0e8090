/** Prints progress and results to a terminal or a log. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.io.console;
