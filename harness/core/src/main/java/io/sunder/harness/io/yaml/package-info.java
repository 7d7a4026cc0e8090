/**
 * Support for Sunder's YAML files: values with positions for error messages, their {@link
 * io.sunder.harness.io.yaml.Syntax} and JSON Schema, suggestions for misspelled names, and masking of secrets.
 */
@NullMarked
package io.sunder.harness.io.yaml;

import org.jspecify.annotations.NullMarked;
