package io.sunder.testkit.mutant;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Decides inside a mutated Kafka which mutants are on, and logs when one changes what Kafka does. This class is copied
 * into the build, so it uses only the JDK and SLF4J.
 *
 * <p>It has no locks or volatile fields, at which a simulation could switch threads. A run therefore takes the same
 * steps with and without a mutant, until that takes effect. The nodes of a simulation share these fields, so a mutant
 * is on for all nodes or for none.
 */
public final class MutantSwitch {
    /** The start of the line that a node or a client logs when a mutant takes effect. */
    static final String TOOK_EFFECT = "Sunder mutant took effect: ";

    private static final String PROPERTY = "sunder.defect";

    private static List<String> active = List.of();
    private static long[] effects = {};
    private static boolean inNode;

    private MutantSwitch() {}

    /**
     * Switches on the mutants that a node's properties name, and removes that property, which Kafka would otherwise
     * report to clients.
     *
     * @param known the comma-separated names of all mutants in the build
     */
    public static void configure(Properties properties, String known) {
        Object names = properties.remove(PROPERTY);
        inNode = true;
        switchOn(names);
        if (!Arrays.asList(known.split(",", -1)).containsAll(active)) {
            throw new IllegalArgumentException(PROPERTY + "=" + names + " names a mutant that this build lacks");
        }
    }

    /** Switches on the mutants that the properties of a client name. The clients within a node follow that node. */
    public static void configureClient(Map<String, Object> properties) {
        if (!inNode && active.isEmpty()) {
            switchOn(properties.get(PROPERTY));
        }
    }

    private static void switchOn(@Nullable Object names) {
        List<String> named =
                names == null ? List.of() : Arrays.asList(names.toString().split(",", -1));
        effects = new long[named.size()];
        active = named;
    }

    public static boolean isOn(String mutant) {
        return active.contains(mutant);
    }

    /** Logs the first effect of a mutant that is on, and later ones at doubling intervals. */
    public static void tookEffect(String mutant) {
        if (Long.bitCount(++effects[active.indexOf(mutant)]) != 1) {
            return;
        }
        if (inNode) {
            System.out.println(TOOK_EFFECT.concat(mutant));
        } else {
            LoggerFactory.getLogger(MutantSwitch.class).warn(TOOK_EFFECT.concat(mutant));
        }
    }

    /** Returns the mutated value, which is an effect if it differs from the original. */
    public static Object replace(Object original, Object mutated, String mutant) {
        if (!Objects.deepEquals(mutated, original)) {
            tookEffect(mutant);
        }
        return mutated;
    }
}
