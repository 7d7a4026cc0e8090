package io.sunder.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.maven.artifact.versioning.ComparableVersion;
import org.junit.jupiter.api.Test;

/** No library on the class path, shaded or not, has a known vulnerability that a newer version fixes. */
class KnownVulnerabilitiesTest {
    private static final Pattern FILE = Pattern.compile("(.+?)-(\\d[\\w.-]*)\\.jar");

    /** Returns versions by {@code group:artifact}, or by {@code :artifact} where only the file name is known. */
    private static Map<String, String> libraries() throws IOException {
        Map<String, String> found = new HashMap<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            Matcher name = FILE.matcher(String.valueOf(Path.of(entry).getFileName()));
            if (name.matches()) {
                found.put(":" + name.group(1), name.group(2));
                try (JarFile jar = new JarFile(entry)) {
                    shaded(jar, found);
                }
            }
        }
        return found;
    }

    private static void shaded(JarFile jar, Map<String, String> found) throws IOException {
        for (Enumeration<JarEntry> entries = jar.entries(); entries.hasMoreElements(); ) {
            JarEntry entry = entries.nextElement();
            if (entry.getName().matches("META-INF/maven/.*/pom\\.properties")) {
                Properties pom = new Properties();
                try (InputStream in = jar.getInputStream(entry)) {
                    pom.load(in);
                }
                found.put(pom.getProperty("groupId") + ":" + pom.getProperty("artifactId"), pom.getProperty("version"));
            }
        }
    }

    private static List<String[]> vulnerabilities() throws IOException {
        try (InputStream in = KnownVulnerabilitiesTest.class.getResourceAsStream("/known-vulnerabilities.tsv")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split("\t", -1))
                    .toList();
        }
    }

    @Test
    void everyVulnerabilityIsFixedOrAcceptedWithAReason() throws IOException {
        Map<String, String> libraries = libraries();
        assertTrue(libraries.size() > 40, () -> new TreeSet<>(libraries.keySet()).toString());
        List<String> open = new ArrayList<>();
        List<String> accepted = new ArrayList<>();
        for (String[] vulnerability : vulnerabilities()) {
            String version = libraries.getOrDefault(
                    vulnerability[0],
                    libraries.getOrDefault(
                            vulnerability[0].substring(vulnerability[0].indexOf(':')), vulnerability[1]));
            if (new ComparableVersion(version).compareTo(new ComparableVersion(vulnerability[1])) < 0) {
                (vulnerability.length > 3 ? accepted : open)
                        .add(vulnerability[0] + " " + version + " has " + vulnerability[2]);
            }
        }
        assertEquals(List.of(), open);
        assertEquals(
                vulnerabilities().stream()
                        .filter(vulnerability -> vulnerability.length > 3)
                        .count(),
                accepted.size(),
                "an accepted vulnerability no longer applies");
    }
}
