/** The fault on a node's clock. */
@org.jspecify.annotations.NullMarked
package io.sunder.extension.kafka.clock;
