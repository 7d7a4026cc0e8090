package io.sunder.extension.assess.input;

import io.sunder.extension.assess.input.DeclaredCluster.Topic;
import io.sunder.harness.broker.KafkaDefinitions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds topics and settings in the commands and scripts of a {@link Container}. It runs none of them. */
final class Commands {

    private static final Pattern COMMENT = Pattern.compile("(?m)(?:^|(?<=\\s))#.*$");
    private static final Pattern ABOUT_KAFKA =
            Pattern.compile("(?i)kafka|topic|bootstrap.?server|(produc|consum)er\\.prop");

    /** Such as {@code acks=1} or {@code "acks": "1"}. After an option or a dotted name, a space may separate them. */
    private static final Pattern ASSIGNMENT = Pattern.compile("(?<![\\w.-])([\\w.-]++)[\\\\\"']*+"
            + "(?:[ \\t]*+([=:])[ \\t]*+|[ \\t]++)(?=[\\\\\"']*+(\\$\\{|-?\\w[\\w:]{0,99}+))");

    private final Container container;
    private final DeclaredCluster deployment;

    Commands(Container container, DeclaredCluster deployment) {
        this.container = container;
        this.deployment = deployment;
    }

    static boolean isAboutKafka(String text) {
        return ABOUT_KAFKA.matcher(text).find();
    }

    static String withoutComments(String text) {
        return COMMENT.matcher(text).replaceAll("");
    }

    /** Returns whether a regular expression occurs in the command or in a script, outside the comments. */
    boolean mention(String regex) {
        return Stream.concat(
                        Stream.of(container.command().value()),
                        container.files().stream()
                                .filter(file -> file.name().endsWith(".sh"))
                                .map(InputText::text))
                .anyMatch(text ->
                        Pattern.compile(regex).matcher(withoutComments(text)).find());
    }

    /** Reads the lines of a command or a script. {@code node} has the settings of the node that it starts. */
    void read(List<DeclaredSetting> lines, Optional<Map<String, DeclaredSetting>> node) {
        List<DeclaredSetting> statements = lines.stream()
                .flatMap(line -> Stream.of(withoutComments(line.value())
                                .replaceAll("\\\\\\s", " ")
                                .split("[;&|\\n]"))
                        .map(line::withValue))
                .toList();
        ShellVariables variables = ShellVariables.ofScript(container.environment(), statements);
        for (DeclaredSetting written : statements) {
            DeclaredSetting statement = variables.interpolate(written);
            if (statement.value().contains("--create")
                    && arguments(statement, "--topic").findAny().isPresent()) {
                readTopic(statement);
            } else {
                if (UnreadTopics.isIn(statement.value())) {
                    deployment.notes.untested(
                            UnreadTopics.describe("a command of " + container.name(), container.origin()));
                }
                Map<String, DeclaredSetting> options = options(statement);
                if (node.isPresent() || statement.value().contains("--add-config")) {
                    options.forEach((name, value) -> noteChange(name, value, node.orElse(Map.of())));
                }
                if (statement.value().contains("--add-config")) {
                    ShortRetention.note(options, options, deployment.notes);
                }
                options.keySet()
                        .removeIf(name -> node.isPresent()
                                && KafkaDefinitions.BROKER.names().contains(ofBroker(name)));
                readOptions(options, statement);
            }
        }
    }

    /** Reads options such as {@code --producer-property acks=0} or {@code -Dspring.kafka.producer.acks=1}. */
    void readOptions(DeclaredSetting text) {
        readOptions(options(text), text);
    }

    /** A command that only passes an address or a password does not show a client of the application. */
    private void readOptions(Map<String, DeclaredSetting> options, DeclaredSetting text) {
        if (options.keySet().stream()
                .flatMap(name -> SettingName.of(name).stream())
                .anyMatch(
                        name -> name.isDecisive(true) || Risk.of(name.setting()).isPresent())) {
            new ApplicationSettings(deployment).add(options, isAboutKafka(text.value()));
        }
    }

    private static Map<String, DeclaredSetting> options(DeclaredSetting text) {
        Map<String, DeclaredSetting> options = new LinkedHashMap<>();
        ASSIGNMENT
                .matcher(text.value())
                .results()
                .filter(found -> found.group(2) != null
                        || (found.group(1).matches("--.*|.*\\..*")
                                && found.group(3).matches("-?\\d+|true|false|all|\\$\\{")))
                .forEach(found -> options.put(found.group(1), text.withValue(found.group(3))));
        return options;
    }

    private String ofBroker(String propertyOrVariable) {
        return KafkaImage.of(container).settingOf(propertyOrVariable).orElse(propertyOrVariable);
    }

    /** Notes an assignment that gives a decisive setting of the brokers another value than the tested one. */
    private void noteChange(String written, DeclaredSetting value, Map<String, DeclaredSetting> tested) {
        String name = ofBroker(written);
        if (!KafkaDefinitions.BROKER.names().contains(name)
                || SettingName.of(name)
                        .flatMap(found -> Risk.of(found.setting()))
                        .isEmpty()) {
            return;
        }
        // A script that tests a variable before it sets it only supplies a default.
        boolean overridden = container.environment().containsKey(written) && mention("-z \"?\\$\\{?" + written);
        String current = tested.containsKey(name)
                ? tested.get(name).value()
                : KafkaDefinitions.BROKER.defaultOf(name).orElse("");
        if (!overridden && !current.equalsIgnoreCase(value.value())) {
            deployment.notes.untested(name + ", which a command at " + value.origin() + " changes, was not tested;"
                    + " write it into the settings of the nodes, or into 'kafka-topics --create --config'");
        }
    }

    private void readTopic(DeclaredSetting call) {
        DeclaredSetting name = arguments(call, "--topic").findFirst().orElseThrow();
        Optional<DeclaredSetting> replicas = replicas(call);
        Map<String, DeclaredSetting> config = assignments(call, "--config");
        if (Stream.concat(replicas.stream(), arguments(call, "--config"))
                .anyMatch(value -> value.value().contains("$"))) {
            deployment.notes.untested("the topic at " + call.origin()
                    + " depends on a variable and was not tested; write its replication factor and settings there");
            return;
        }
        boolean neutral = name.value().contains("$") || name.isFromVariable();
        deployment.topics.add(new Topic(
                neutral ? new DeclaredSetting("topic-" + (deployment.topics.size() + 1), name.origin()) : name,
                replicas,
                config));
    }

    /** An assignment such as {@code 1:2,2:3} has the replicas of each partition. */
    private static Optional<DeclaredSetting> replicas(DeclaredSetting call) {
        return arguments(call, "--replica-assignment")
                .findFirst()
                .map(assignment -> assignment.value().split(",", -1)[0])
                .map(first ->
                        call.withValue(first.contains("$") ? first : Integer.toString(first.split(":", -1).length)))
                .or(() -> arguments(call, "--replication-factor").findFirst());
    }

    static Map<String, DeclaredSetting> assignments(DeclaredSetting command, String option) {
        Map<String, DeclaredSetting> settings = new LinkedHashMap<>();
        arguments(command, option)
                .map(argument -> argument.value().split("=", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> settings.put(parts[0], command.withValue(parts[1])));
        return settings;
    }

    private static Stream<DeclaredSetting> arguments(DeclaredSetting command, String option) {
        return Pattern.compile(option + "[=\\s]+[\"']?([^\\s\"']+)")
                .matcher(command.value())
                .results()
                .map(found -> command.withValue(found.group(1)));
    }
}
