package io.sunder.simulator.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test whose body is the driver of a simulation, once for each of a few seeds. It runs in the simulator's JVM, on a
 * new instance of its class, without {@code BeforeEach} methods. It may have {@code @TempDir Path} parameters.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@Test
@ExtendWith(SimulatorExtension.class)
@Tag("ci")
public @interface InSimulation {
    /** The number of seeds. Each has its own subdirectory of a temporary directory. */
    int seeds() default 3;
}
