/**
 * The random faults of hunts, and the properties that an episode needs for each. {@link
 * io.sunder.extension.hunt.template.FaultTemplates} lists them.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.extension.hunt.template;
