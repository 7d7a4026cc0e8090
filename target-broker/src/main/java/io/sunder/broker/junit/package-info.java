/** JUnit support for using the built-in broker in other projects: {@link io.sunder.broker.junit.WithBroker}. */
@org.jspecify.annotations.NullMarked
package io.sunder.broker.junit;
