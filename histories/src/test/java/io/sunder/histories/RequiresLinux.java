package io.sunder.histories;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Marks a test of something that only Linux has. On other hosts, it is reported as skipped, with the reason.
 *
 * <p>The probe looks only for {@code /proc}, which a JVM on Linux itself needs. So a test fails, and is not skipped,
 * on a Linux that lacks a tool or an address.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(RequiresLinux.Condition.class)
public @interface RequiresLinux {
    /** Says why, for example "it reads /proc/net/tcp". */
    String value();

    /** Probes the host. */
    final class Condition implements ExecutionCondition {
        static boolean isLinux() {
            return Files.exists(Path.of("/proc/self/stat"));
        }

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            if (isLinux()) {
                return ConditionEvaluationResult.enabled("the host is Linux");
            }
            return AnnotationSupport.findAnnotation(context.getElement(), RequiresLinux.class)
                    .map(required -> ConditionEvaluationResult.disabled("requires Linux: " + required.value()))
                    .orElse(ConditionEvaluationResult.enabled("does not require Linux"));
        }
    }
}
