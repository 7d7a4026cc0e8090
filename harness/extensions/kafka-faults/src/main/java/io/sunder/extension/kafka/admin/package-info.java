/** The faults that use the Admin API: elections, reassignments, settings, topics and voters. */
@org.jspecify.annotations.NullMarked
package io.sunder.extension.kafka.admin;
