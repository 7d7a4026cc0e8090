package io.sunder.testkit.product;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultFixture;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.link.BridgeFault;
import io.sunder.harness.fault.link.LinkFault;
import io.sunder.harness.fault.link.MajorityRingFault;
import io.sunder.harness.fault.link.NetworkPartitionFault;
import io.sunder.harness.fault.nemesis.FaultKinds;
import io.sunder.histories.history.event.FaultEvent.Wording;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;

/** Checks that every fault is completely implemented and registered. */
class FaultKindsTest {
    static List<FaultKind> kinds() {
        return FaultKinds.ALL;
    }

    /** The examples of all kinds, and their other forms. */
    static Stream<Fault> faults() {
        return Stream.concat(
                        kinds().stream().map(kind -> kind.name() + ": " + kind.example()),
                        FaultEffectsTest.ALL_KINDS.stream().map(line -> line.substring(0, line.indexOf('|'))))
                .map(text -> FaultFixture.read(text.strip(), 3));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void eachReadsItsOwnExample(FaultKind kind) {
        assertEquals(
                kind, FaultFixture.read(kind.name() + ": " + kind.example(), 3).kind());
    }

    @ParameterizedTest
    @MethodSource("faults")
    void whatIsWrittenIsReadBackEqual(Fault fault) {
        Map<String, Object> entry = Map.of(fault.kind().name(), fault.yaml());
        String written = new Dump(DumpSettings.builder().build()).dumpToString(entry);
        assertEquals(fault, FaultFixture.read(written, 3));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void everySelectorCanBeReplaced(Fault fault) throws ReflectiveOperationException {
        Selector seven = new Selector.ById(7);

        assertEquals(
                Collections.nCopies(selectorsIn(fault).size(), seven), selectorsIn(fault.mapSelectors(old -> seven)));
        assertEquals(fault, fault.mapSelectors(selector -> selector));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void eachIsDescribedInOneLine(FaultKind kind) {
        assertFalse(kind.description().isBlank() || kind.description().contains("\n"));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void eachHasACompleteSentenceForTheTimeline(Fault fault) {
        // The injections on links supply the subject, and the whole sentence of a network partition.
        if (fault instanceof NetworkPartitionFault
                || fault instanceof BridgeFault
                || fault instanceof MajorityRingFault) {
            return;
        }
        Map<Object, Object> settings = new HashMap<>(Map.of("traffic", "requests"));
        if (fault.yaml() instanceof Map<?, ?> keys) {
            settings.putAll(keys);
        }
        Wording filled = fault.kind().wording().filled(List.of("broker-1"), settings);

        assertNotEquals(Wording.ofKind(fault.kind().name()), fault.kind().wording());
        assertFalse(filled.toString().contains("{"), filled::toString);
    }

    @Test
    void everyClassOfFaultIsRegistered() {
        Set<String> classes = new ClassFileImporter()
                .importPackages("io.sunder.harness.fault", "io.sunder.extension").stream()
                        .filter(one -> one.isAssignableTo(Fault.class) && !one.isInterface())
                        .map(JavaClass::getName)
                        .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(
                classes,
                faults().map(fault -> fault.getClass().getName()).collect(Collectors.toCollection(TreeSet::new)));
    }

    /** Finds selectors by reflection, so that a fault cannot inherit the default mapping by mistake. */
    private static List<Object> selectorsIn(Object value) throws ReflectiveOperationException {
        if (value instanceof Selector) {
            return List.of(value);
        } else if (value instanceof Optional<?> optional && optional.isPresent()) {
            return selectorsIn(optional.get());
        } else if (value instanceof MajorityRingFault) {
            return List.of(); // its order has ids and names, but no role
        }
        List<Object> found = new ArrayList<>();
        if (value instanceof Fault || value instanceof LinkFault.Links) {
            for (RecordComponent component : value.getClass().getRecordComponents()) {
                found.addAll(selectorsIn(component.getAccessor().invoke(value)));
            }
        }
        return found;
    }
}
