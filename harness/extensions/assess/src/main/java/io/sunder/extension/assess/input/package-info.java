/** Reads Strimzi resources, Compose files and properties into a scenario, without executing anything in them. */
@NullMarked
package io.sunder.extension.assess.input;

import org.jspecify.annotations.NullMarked;
