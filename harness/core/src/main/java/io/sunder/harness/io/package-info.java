/** The terminal, files and YAML. These packages use no other package of the harness. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.io;
