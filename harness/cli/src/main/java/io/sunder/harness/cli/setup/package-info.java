/** The commands that prepare a machine or a project. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.cli.setup;
