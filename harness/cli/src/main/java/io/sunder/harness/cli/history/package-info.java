/** The commands that examine saved histories, scenarios and clients. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.cli.history;
