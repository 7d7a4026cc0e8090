/** Tests a user's own Kafka application: numbered inputs go in, and results are listed. */
@org.jspecify.annotations.NullMarked
package io.sunder.extension.application;
