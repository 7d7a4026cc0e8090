package io.sunder.simulator.rewrite;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.simulator.hooks.Hook;
import io.sunder.simulator.hooks.Internal;
import io.sunder.simulator.testing.RemoteJvm;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class JdkPatchTest {
    /** Hooks for a JDK that does not exist, and one that applies. */
    static final class OutdatedHooks {
        @Hook(value = "java/lang/Thread.start()V", at = Hook.Point.ENTRY)
        public static void present() {}

        @Hook(value = "java/lang/Thread.start(I)V", at = Hook.Point.ENTRY)
        public static void changedDescriptor() {}

        @Hook(value = "java/lang/Fibre.start()V", at = Hook.Point.EXIT)
        public static void removedClass() {}

        @Hook(value = "java/lang/System.gc()V", in = "java/time/")
        public static void noLongerUsed() {}

        @Internal("java/lang/Thread.removedField")
        static native int removedField(Thread thread);
    }

    @Test
    void everyMissingHookPointIsNamed() {
        Path home = RemoteJvm.jdk().home();

        assertThatThrownBy(() -> JdkPatch.of(home, List.of(OutdatedHooks.class)))
                .isInstanceOf(MissingHookPointException.class)
                .hasMessageEndingWith(": java/lang/Fibre.start()V, java/lang/System.gc()V,"
                        + " java/lang/Thread.removedField, java/lang/Thread.start(I)V");
    }
}
