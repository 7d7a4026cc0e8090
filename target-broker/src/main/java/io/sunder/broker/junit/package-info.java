/** The broker in other people's JUnit tests: {@link io.sunder.broker.junit.WithBroker}. */
@org.jspecify.annotations.NullMarked
package io.sunder.broker.junit;
