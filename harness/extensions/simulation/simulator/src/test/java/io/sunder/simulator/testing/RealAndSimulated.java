package io.sunder.simulator.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test whose assertions must hold both on the real JDK, in the JVM of the tests, and {@link InSimulation}. The real
 * run shows that the assertions describe the JDK, so it must not depend on the speed of the machine.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@Test
@ExtendWith(SimulatorExtension.class)
@Tag("ci")
public @interface RealAndSimulated {}
