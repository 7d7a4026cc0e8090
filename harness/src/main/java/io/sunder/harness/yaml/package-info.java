/**
 * Support for Sunder's YAML files: values with positions for error messages, duration syntax, suggestions for
 * misspelled names, and masking of secrets.
 */
@NullMarked
package io.sunder.harness.yaml;

import org.jspecify.annotations.NullMarked;
