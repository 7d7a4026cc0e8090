package io.sunder.extension.hunt.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles two versions of a class, and compares their bytecode. */
class ChangedLinesTest {

    private static final String LOG = """
            package kafka.log;
            class Log {
                long end, watermark;
                void append(int count, int size) {
                    check(count);
                    end += count;
                    flush();
                    run(() -> check(size));
                }
                void truncate(long offset) {
                    end = offset;
                    watermark = Math.min(watermark, offset);
                }
                void check(int value) {
                    if (value > 0) { check(value - 1); }
                    flush();
                }
                void flush() {}
                void run(Runnable task) {}
            }
            """;

    @TempDir
    private Path directory;

    private List<Path> jar(String source) throws IOException {
        Path work = Files.createTempDirectory(directory, "build");
        Path file = Files.writeString(work.resolve("Log.java"), source);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-g", "-proc:none", file.toString()))
                .isZero();
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(work.resolve("kafka.jar")))) {
            jar.putNextEntry(new ZipEntry(
                    source.substring("package ".length(), source.indexOf(';')).replace('.', '/') + "/Log.class"));
            jar.write(Files.readAllBytes(work.resolve("Log.class")));
        }
        return List.of(work.resolve("kafka.jar"));
    }

    private List<String> changedLines(String source) throws IOException {
        return ChangedLines.between(jar(LOG), jar(source), path -> true).lines().values().stream()
                .flatMap(List::stream)
                .map(number -> source.lines().toList().get(number - 1).strip())
                .toList();
    }

    @Test
    void anotherCallOrVariableIsAChange() throws IOException {
        assertThat(changedLines(LOG.replace("Math.min", "Math.max").replace("end += count", "end += size")))
                .containsExactly("end += size;", "watermark = Math.max(watermark, offset);");
    }

    @Test
    void aRemovedLineCountsAsTheNextOne() throws IOException {
        assertThat(changedLines(LOG.replaceFirst("flush\\(\\);", ""))).containsExactly("run(() -> check(size));");
    }

    @Test
    void anotherLockOrScopeIsAChange() throws IOException {
        assertThat(changedLines(LOG.replace("void truncate", "synchronized void truncate")))
                .contains("end = offset;");
        assertThat(changedLines(LOG.replace("long end, watermark", "long end; volatile long watermark")))
                .containsExactly("watermark = Math.min(watermark, offset);");
        assertThat(changedLines(LOG.replace("check(value - 1); }\n        flush();", "check(value - 1);\nflush(); }")))
                .contains("if (value > 0) { check(value - 1);");
    }

    @Test
    void twoSwappedLinesAreAChange() throws IOException {
        assertThat(changedLines(LOG.replace("end += count;\n        flush();", "flush();\nend += count;")))
                .isNotEmpty();
    }

    @Test
    void anotherPackageOtherLineNumbersAndRenumberedLambdasAreNoChange() throws IOException {
        String moved = LOG.replace("kafka.log;", "org.apache.kafka.storage;\n\n")
                .replace("long end,", "void first() { run(() -> flush()); }\nlong end,");
        assertThat(changedLines(moved)).containsExactly("void first() { run(() -> flush()); }");
    }
}
