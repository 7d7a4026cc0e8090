/** The faults on links, including network partitions. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.fault.link;
