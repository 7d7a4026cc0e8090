package io.sunder.simulator.rewrite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.simulator.SimulatorJdk;
import io.sunder.simulator.hooks.Hook;
import io.sunder.simulator.hooks.Internal;
import io.sunder.simulator.testing.InSimulatorJvm;
import io.sunder.simulator.testing.RemoteJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class JdkPatchTest {
    /** A line of {@code -Xlog:class+init} about a class that has a static initializer. */
    private static final Pattern INITIALIZER = Pattern.compile("Initializing '([^']+)' ");

    /** The first initializers that run after the shared secrets are set, and after the system properties are. */
    private static final List<String> BOOT_PHASES =
            List.of("jdk/internal/util/SystemProps", "jdk/internal/module/ModuleBootstrap");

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

    /** An initializer that runs too early keeps null for a shared secret or a system property. */
    @Test
    void noInitializerRunsInAnEarlierBootPhaseThanInThePlainJdk() throws IOException {
        SimulatorJdk jdk = RemoteJvm.jdk();
        List<String> plain = initializers(jdk, "-Dplain");
        List<String> patched = initializers(
                jdk, "--patch-module=java.base=" + RemoteJvm.cache().patchedJdk(jdk));

        for (String phase : BOOT_PHASES) {
            assertThat(patched.subList(0, patched.indexOf(phase)))
                    .as("before " + phase)
                    .filteredOn(name -> !name.equals("java/lang/StringLatin1")) // it only reads its assertion status
                    .isSubsetOf(plain.subList(0, plain.indexOf(phase)));
        }
    }

    private static List<String> initializers(SimulatorJdk jdk, String option) throws IOException {
        String java = jdk.home().resolve("bin/java").toString();
        Process jvm = new ProcessBuilder(java, option, "-Xshare:off", "-Xlog:class+init", "-version")
                .redirectErrorStream(true)
                .start();
        String log = new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return INITIALIZER.matcher(log).results().map(line -> line.group(1)).toList();
    }

    @InSimulatorJvm
    void textOutsideLatin1HasItsSpecifiedHashCode() {
        assertThat(new String(new char[] {'x', '€'}).hashCode()).isEqualTo(31 * 'x' + '€');
    }
}
