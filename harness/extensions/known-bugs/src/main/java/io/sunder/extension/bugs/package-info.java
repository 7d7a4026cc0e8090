/** Recognizes the bugs of released Kafka that ordinary faults hit often, each by its cause. */
@org.jspecify.annotations.NullMarked
package io.sunder.extension.bugs;
