package io.sunder.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.history.Guarantee;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Guards the supported API, which is the list of types in {@code docs/junit.md}. */
class SupportedApiTest {
    private static final Path ROOT = Path.of("../..");
    private static final Path DOCUMENTATION = ROOT.resolve("docs/junit.md");
    private static final Path SIGNATURES = Path.of("src/test/resources/supported-api.txt");
    private static final Pattern PACKAGE_ROW = Pattern.compile("(?m)^\\| `(io\\.sunder[\\w.]+)` \\| (.+) \\|$");
    private static final Pattern TYPE_NAME = Pattern.compile("\\b[a-z]\\w*(\\.[a-z]\\w*)*\\.[A-Z][\\w$]*");
    private static final List<String> ALLOWED_PACKAGES = List.of("java.", "org.junit.");

    @Test
    void exposesNoInternalType() throws Exception {
        List<Class<?>> types = supportedTypes();
        Set<String> supported = types.stream().map(Class::getName).collect(Collectors.toSet());

        assertThat(types).contains(SunderTest.class, Cluster.NodeState.class);
        assertThat(types.stream().flatMap(SupportedApiTest::signatures))
                .filteredOn(signature -> TYPE_NAME
                        .matcher(signature)
                        .results()
                        .map(MatchResult::group)
                        .anyMatch(name -> !supported.contains(name)
                                && ALLOWED_PACKAGES.stream().noneMatch(name::startsWith)))
                .as("signatures with an internal type")
                .isEmpty();
    }

    @Test
    void aTestCanNameEveryGuaranteeWithoutAnotherPackage() throws Exception {
        for (Guarantee guarantee : Guarantee.values()) {
            assertThat(SunderAssertions.class.getField(guarantee.name()).get(null))
                    .isEqualTo(guarantee);
        }
    }

    @Test
    void signaturesAreUnchanged() throws Exception {
        List<String> signatures = supportedTypes().stream()
                .flatMap(SupportedApiTest::signatures)
                .map(signature -> signature.replaceAll("\\b([a-z]\\w*\\.)+(?=[A-Z])", ""))
                .toList();
        if (Boolean.getBoolean("sunder.docs.rewrite")) {
            Files.write(SIGNATURES, signatures);
        }

        assertThat(signatures)
                .as("the supported API; after an intended change, run this test with -Dsunder.docs.rewrite=true")
                .containsExactlyElementsOf(Files.readAllLines(SIGNATURES));
    }

    @Test
    void theDocumentedExampleChecksAHistory(@TempDir Path directory) throws Exception {
        Path example = ROOT.resolve("docs/examples/check-history/CheckHistory.java");
        Path output = directory.resolve("output");
        Process java = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        example.toString(),
                        ROOT.resolve("histories/examples/lost-write.jsonl").toString())
                .redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            assertThat(java.waitFor(2, TimeUnit.MINUTES)).isTrue();
        } finally {
            java.destroyForcibly();
        }

        assertThat(java.exitValue()).isEqualTo(1);
        assertThat(output).content(StandardCharsets.UTF_8).startsWith("INVALID");
        assertThat(Files.readString(DOCUMENTATION))
                .contains(example.getFileName().toString(), Files.readString(output));
    }

    private static List<Class<?>> supportedTypes() throws IOException, ClassNotFoundException {
        List<Class<?>> types = new ArrayList<>();
        for (MatchResult row :
                PACKAGE_ROW.matcher(Files.readString(DOCUMENTATION)).results().toList()) {
            for (String name : row.group(2).replace("`", "").split(", ", -1)) {
                withNestedTypes(Class.forName(row.group(1) + "." + name)).forEach(types::add);
            }
        }
        types.sort(Comparator.comparing(Class::getName));
        return types;
    }

    private static Stream<Class<?>> withNestedTypes(Class<?> type) {
        return Stream.concat(
                Stream.of(type),
                Stream.of(type.getDeclaredClasses())
                        .filter(nested -> Modifier.isPublic(nested.getModifiers()))
                        .flatMap(SupportedApiTest::withNestedTypes));
    }

    /** Returns the declaration of a type, followed by those of its public and protected members. */
    private static Stream<String> signatures(Class<?> type) {
        String supertypes = Stream.concat(
                        Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
                .map(Type::getTypeName)
                .collect(Collectors.joining(", ", " : ", ""));
        Stream<String> members = Stream.of(
                        visible(type.getDeclaredFields()).map(Field::toGenericString),
                        visible(type.getDeclaredConstructors()).map(Constructor::toGenericString),
                        visible(type.getDeclaredMethods()).map(Method::toGenericString))
                .flatMap(declarations -> declarations.sorted())
                .filter(member -> !member.matches(".*\\.(equals|hashCode|toString|values|valueOf)\\(.*"))
                .map(member -> "    " + member.replace(type.getName() + ".", ""));
        return Stream.concat(Stream.of(type.getName() + supertypes), members);
    }

    private static <M extends Member> Stream<M> visible(M[] members) {
        return Stream.of(members)
                .filter(member -> !member.isSynthetic())
                .filter(member -> (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0);
    }
}
