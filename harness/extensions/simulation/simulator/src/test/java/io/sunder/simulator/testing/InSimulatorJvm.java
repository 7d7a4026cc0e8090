package io.sunder.simulator.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test whose body runs in the simulator's JVM, outside any simulation. It starts its own with {@link Simulations}.
 * Otherwise it is like {@link InSimulation}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@Test
@ExtendWith(SimulatorExtension.class)
@Tag("ci")
public @interface InSimulatorJvm {}
