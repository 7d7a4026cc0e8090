/** The faults on logs, disks and the remote store. */
@org.jspecify.annotations.NullMarked
package io.sunder.extension.kafka.disk;
