/**
 * Histories of Kafka-like systems: the recording format, the contract, the checkers and the verdict. This module does
 * not depend on any cluster or client, so it can check histories from any source.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.histories;
