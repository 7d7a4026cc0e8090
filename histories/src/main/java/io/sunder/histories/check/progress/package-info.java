/**
 * Measures progress after the last heal while a history is read. Unlike the safety checkers, it depends on time. It
 * keeps a few numbers per client and partition, and no records.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.check.progress;
