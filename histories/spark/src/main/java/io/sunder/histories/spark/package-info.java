/** Checks histories on Apache Spark. Nothing here judges: Spark only packs the pieces of a history and takes its turns side by side. */
@org.jspecify.annotations.NullMarked
package io.sunder.histories.spark;
