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
 * Injects an {@link EmbeddedBroker} on a free port into the parameters of tests, constructors and lifecycle methods. On
 * a class, all its tests and nested tests share one broker; on a method, the test gets its own. The broker is stopped
 * and its data is deleted afterwards.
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
