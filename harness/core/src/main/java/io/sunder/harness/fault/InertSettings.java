package io.sunder.harness.fault;

import io.sunder.harness.broker.LogDirs;
import io.sunder.harness.broker.QuorumSettings;
import java.util.Arrays;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.types.Password;

/**
 * Recognizes the Kafka settings that only tune a broker, a topic or a client. Other settings can load classes, log in
 * through JAAS, read files through configuration providers, or redirect a client. Each release and plug-in adds such
 * settings, so this class accepts what is plainly harmless instead of listing what is dangerous.
 */
final class InertSettings {
    /** Other characters could end the name early in a properties file. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]+(@[0-9]+)?");

    /** Names for which even a single word or number is a class, a file or an address. */
    private static final Pattern LOCATOR = Pattern.compile(
            "(?i).*(jaas|config.providers).*|(.*[._-])?(class|classes|class.name|reporters|providers?|plugins?|dirs?"
                    + "|directory|path|file|location|cmd|command|url|uri|servers|controllers|voters|listeners|host"
                    + "|connect)");

    /** A number, a version, a keyword, or a throttled replica. None is a path, a qualified name or a reference. */
    private static final Pattern PLAIN_VALUE =
            Pattern.compile("[A-Za-z0-9_-]*|-?[0-9]+\\.[0-9]+(-IV[0-9]+)?|[0-9]+:[0-9]+|\\*");

    /** Settings that Kafka only compares or displays. */
    private static final Set<String> LABELS =
            Set.of("client.id", "client.rack", "broker.rack", "group.id", "group.instance.id");

    private static final Pattern NODE_ID = Pattern.compile("[0-9]+");

    private static final Pattern LABEL_VALUE = Pattern.compile("[A-Za-z0-9._ -]*");

    /** The assignors, partitioners and replica selector that are part of Kafka. */
    private static final Pattern KAFKA_STRATEGY = Pattern.compile("org\\.apache\\.kafka\\.("
            + "clients\\.consumer\\.[A-Za-z]+Assignor|clients\\.producer\\.[A-Za-z]+Partitioner"
            + "|common\\.replica\\.RackAwareReplicaSelector)");

    private InertSettings() {}

    /** Returns whether a setting cannot affect anything outside the run. */
    static boolean isInert(String name, String value) {
        if (!NAME.matcher(name).matches()) {
            return false;
        }
        String setting = name.split("@", 2)[0];
        if (setting.equals(LogDirs.PROPERTY)) {
            return allMatch(LogDirs.NAME, value);
        }
        if (setting.equals(QuorumSettings.BOOTSTRAP_SERVERS)) {
            return allMatch(NODE_ID, value);
        }
        if (LOCATOR.matcher(setting).matches()) {
            return value.isEmpty() || allMatch(KAFKA_STRATEGY, value);
        }
        return allMatch(PLAIN_VALUE, value)
                || allMatch(KAFKA_STRATEGY, value)
                || (LABELS.contains(setting) && allMatch(LABEL_VALUE, value))
                // The user provides a masked value.
                || value.equals(Password.HIDDEN);
    }

    private static boolean allMatch(Pattern pattern, String list) {
        return Arrays.stream(list.split(",", -1))
                .allMatch(element -> pattern.matcher(element.strip()).matches());
    }
}
