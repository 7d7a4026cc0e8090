/** The faults and features that go beyond links and processes: Kafka's admin operations, disks, clocks and quorum. */
@org.jspecify.annotations.NullMarked
package io.sunder.extension.kafka;
