package io.sunder.broker.junit;

import io.sunder.broker.server.EmbeddedBroker;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives tests an {@link EmbeddedBroker} on a free port, as a parameter of a test, a constructor or a lifecycle method. At a class,
 * its tests and those nested in it share one; at a method, the test has its own. It stops, and its data go, when they are over.
 *
 * <pre>
 * &#64;WithBroker("num.partitions=3")
 * class OrdersTest {
 *     &#64;Test
 *     void ordersArrive(EmbeddedBroker broker) {
 *         Map&lt;String, Object&gt; config = Map.of("bootstrap.servers", broker.bootstrapServers());
 *     }
 * }
 * </pre>
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(BrokerExtension.class)
public @interface WithBroker {
    /** Lines of {@code server.properties}, such as {@code num.partitions=3}. */
    String[] value() default {};
}
