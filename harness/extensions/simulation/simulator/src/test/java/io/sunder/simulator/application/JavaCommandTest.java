package io.sunder.simulator.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JavaCommandTest {
    @TempDir
    private Path directory;

    private JavaCommand parse(String command) throws IOException {
        return JavaCommand.parse(command, directory, Map.of("TWO", "a b", "EMPTY", ""));
    }

    private Path jar(String name, String attributes) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        byte[] manifest = ("Manifest-Version: 1.0\n" + attributes).getBytes(StandardCharsets.UTF_8);
        new JarOutputStream(Files.newOutputStream(file), new Manifest(new ByteArrayInputStream(manifest))).close();
        return file;
    }

    @Test
    void splitsWordsAsAShellDoes() throws IOException {
        JavaCommand java = parse("exec java -Xmx1g -Dx=\"$TWO\"/c -Dy Main $TWO '$TWO' \"\" $EMPTY x${TWO}y");

        assertEquals(Map.of("x", "a b/c", "y", ""), java.properties());
        assertEquals("Main", java.mainClass());
        assertEquals(List.of("a", "b", "$TWO", "", "xa", "by"), java.arguments());
    }

    @Test
    void opensThePackagesOfTheCommandAndOfTheManifest() throws IOException {
        jar("app.jar", "Main-Class: Main\nAdd-Opens: java.base/java.lang java.base/java.io\n");
        assertEquals(
                List.of(
                        "--add-exports=a/b=c",
                        "--add-opens=d/e=f",
                        "--add-opens=java.base/java.lang=ALL-UNNAMED",
                        "--add-opens=java.base/java.io=ALL-UNNAMED"),
                parse("java --add-exports a/b=c --add-opens=d/e=f -jar app.jar").moduleOptions());
    }

    @Test
    void followsWildcardsAndManifests() throws IOException {
        List<Path> jars = List.of(
                jar("app-1.jar", "Main-Class: Main\nClass-Path: lib/b.jar missing.jar lib/a.jar\n"),
                jar("lib/b.jar", "Class-Path: ../app-1.jar\n"),
                jar("lib/a.jar", ""));

        assertEquals(jars, parse("java -jar app-*.jar -cp x").classPath());
        assertEquals(
                List.of(jars.get(2), jars.get(1), jars.get(0)),
                parse("java -cp 'lib/*' Main").classPath());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            python3 a.py                 | python3
            java Main > log              | >
            java Main $(date)            | $
            java Main ${A:-b}            | ${A:-b}
            java -javaagent:a.jar Main   | -javaagent:a.jar
            java -Xmx1g                  | main class
            """)
    void namesWhatItCannotRun(String command, String named) {
        String message = assertThrows(IllegalArgumentException.class, () -> parse(command))
                .getMessage();

        assertTrue(message.contains(named), message);
    }
}
