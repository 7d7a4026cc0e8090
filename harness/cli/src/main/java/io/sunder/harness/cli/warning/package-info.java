/** Warns of the parts of a valid scenario that probably do not test what their author meant. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.cli.warning;
