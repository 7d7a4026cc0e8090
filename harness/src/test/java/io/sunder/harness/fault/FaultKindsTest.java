package io.sunder.harness.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;

/** Walks over all faults: one that is only half made, or that nobody is told of, fails here. */
class FaultKindsTest {
    static List<FaultKind> kinds() {
        return FaultKinds.ALL;
    }

    /** The examples of all kinds, and their other forms. */
    static Stream<Fault> faults() {
        return Stream.concat(
                        kinds().stream().map(kind -> kind.word() + ": " + kind.example()),
                        FaultEffectsTest.ALL_KINDS.stream().map(line -> line.substring(0, line.indexOf('|'))))
                .map(text -> FaultFixture.read(text.strip(), 3));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void eachReadsItsOwnExample(FaultKind kind) {
        assertEquals(
                kind, FaultFixture.read(kind.word() + ": " + kind.example(), 3).kind());
    }

    @ParameterizedTest
    @MethodSource("faults")
    void whatIsWrittenIsReadBackEqual(Fault fault) {
        Map<String, Object> entry = Map.of(fault.kind().word(), fault.yaml());
        String written = new Dump(DumpSettings.builder().build()).dumpToString(entry);
        assertEquals(fault, FaultFixture.read(written, 3));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void everyNodeThatItAimsAtCanBeReplaced(Fault fault) {
        AtomicBoolean aims = new AtomicBoolean();
        Fault replaced = fault.aimedAt(selector -> {
            aims.set(true);
            return new Selector.ById(7);
        });
        assertEquals(aims.get(), !replaced.equals(fault));
        assertEquals(replaced, replaced.aimedAt(selector -> selector));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void eachIsDescribedInOneLine(FaultKind kind) {
        assertFalse(kind.about().isBlank() || kind.about().contains("\n"));
    }

    @Test
    void everyClassOfFaultIsRegistered() {
        Set<String> classes = new ClassFileImporter()
                .importPackages("io.sunder.harness.fault").stream()
                        .filter(one -> one.isAssignableTo(Fault.class) && !one.isInterface())
                        .map(JavaClass::getName)
                        .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(
                classes,
                faults().map(fault -> fault.getClass().getName()).collect(Collectors.toCollection(TreeSet::new)));
    }
}
