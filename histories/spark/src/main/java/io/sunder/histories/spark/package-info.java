/**
 * Checks histories on Apache Spark. This package has no checking logic: it only packs the pieces of a history and runs
 * the passes of a multi-pass check in parallel.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.spark;
