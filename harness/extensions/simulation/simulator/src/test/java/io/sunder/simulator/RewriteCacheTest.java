package io.sunder.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.simulator.hooks.Hook;
import io.sunder.simulator.rewrite.JarRewriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RewriteCacheTest {
    private static final String CLASS_FILE = Counter.class.getName().replace('.', '/') + ".class";

    private final List<String> steps = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    /** The program to rewrite. */
    static final class Counter {
        synchronized long next() {
            return System.nanoTime();
        }
    }

    /** A hook that the program does not use. */
    static final class MoreHooks {
        @Hook("java/lang/System.gc()V")
        public static void collect() {}
    }

    private Path program() throws IOException {
        Path root = directory.resolve("program");
        Files.createDirectories(root.resolve(CLASS_FILE).getParent());
        Files.copy(RewriteCache.location(Counter.class).resolve(CLASS_FILE), root.resolve(CLASS_FILE));
        Files.writeString(root.resolve("version.properties"), "1");
        Files.writeString(Files.createDirectory(root.resolve("META-INF")).resolve("SIGNER.RSA"), "signature");
        return root;
    }

    private RewriteCache open() throws IOException {
        return new RewriteCache(directory.resolve("cache"), steps::add);
    }

    private Path rewrite(Path program) throws IOException {
        return open().rewritten(List.of(program), List.of(), jar -> false).get(0);
    }

    @Test
    void rewritesClassesKeepsResourcesAndDropsSignatures() throws IOException {
        Map<String, byte[]> files = JarRewriter.read(rewrite(program()));

        assertThat(files).containsOnlyKeys(CLASS_FILE, "version.properties");
        assertThat(new String(files.get(CLASS_FILE), StandardCharsets.ISO_8859_1))
                .contains("kernel/Monitors", "hooks/ValueHooks");
    }

    @Test
    void reusesAJarOnlyForTheSameContentAndSettings() throws IOException {
        Path program = program();
        Path first = rewrite(program);
        assertThat(rewrite(program)).isEqualTo(first);
        assertThat(steps).hasSize(1);

        Path preemptible =
                open().rewritten(List.of(program), List.of(), jar -> true).get(0);
        Path hooked = open().rewritten(List.of(program), List.of(MoreHooks.class), jar -> false)
                .get(0);
        Files.writeString(program.resolve("version.properties"), "2");
        assertThat(List.of(first, preemptible, hooked, rewrite(program))).doesNotHaveDuplicates();
    }

    @Test
    void writesADamagedJarAgain() throws IOException {
        Path program = program();
        Path jar = rewrite(program);
        byte[] flipped = Files.readAllBytes(jar);
        flipped[flipped.length / 2] ^= 1;

        for (byte[] damaged : List.of(new byte[0], new byte[flipped.length], flipped)) {
            steps.clear();
            Files.write(jar, damaged);
            assertThat(JarRewriter.read(rewrite(program))).containsKey(CLASS_FILE);
            assertThat(steps).singleElement().asString().contains(jar + " is damaged");
        }
    }

    @Test
    void deletesOnlyWhatHasNotBeenUsedForWeeks() throws IOException {
        Path program = program();
        Path used = rewrite(program);
        Path unused = open().rewritten(List.of(program), List.of(), jar -> true).get(0);
        RewriteCache cache = open();
        for (Path jar : List.of(used, unused)) {
            Files.setLastModifiedTime(jar, FileTime.from(Instant.now().minus(Duration.ofDays(30))));
        }
        cache.rewritten(List.of(program), List.of(), jar -> false);

        open();

        assertThat(used).exists();
        assertThat(unused).doesNotExist();
    }

    @Test
    void aDamagedClassIsNamedAndLeavesNothingBehind() throws IOException {
        Path program = program();
        Files.writeString(program.resolve("Damaged.class"), "no class");

        assertThatThrownBy(() -> rewrite(program))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("Damaged.class");
        assertThat(directory.resolve("cache")).isEmptyDirectory();
    }
}
