/**
 * Checks an application under test. The history decides which results are lost, duplicated, unexpected or out of
 * order. The protocol trace only explains these findings. The Spark job has this package and {@code event} without the
 * harness or a Kafka client, so they use only {@code io.sunder.histories} and its libraries.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.extension.application.check;
