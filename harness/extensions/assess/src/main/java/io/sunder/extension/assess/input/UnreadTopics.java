package io.sunder.extension.assess.input;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes the parts of a user's files that may create or change topics in a way that cannot be read. */
final class UnreadTopics {

    /** Calls of the admin client, and the tools that manage topics. */
    private static final Pattern CALL = Pattern.compile("(?i)NewTopic|\\.create_?topics?\\(|topicctl|jikkou|julie-?ops"
            + "|kafka-gitops|kafka-topics.*--create"
            + "|\\b(rpk|kaf|kafkactl|confluent)\\b.*\\b(topic create|create topic)");

    /** Names such as {@code create_topics.py}, {@code TOPICS_TO_CREATE} or {@code topics.yaml}. */
    private static final Pattern NAME = Pattern.compile("(?i)(?<!auto[._-]?)(create|init|setup|provision)[._-]?"
            + "(kafka[._-]?)?topic|topics?[._-]?(to[._-])?(creat[eo]|init|setup|provision)"
            + "|topics\\.(ya?ml|json|tf|txt|csv|\\d+\\.(name|partitions))");

    private static final Pattern PREPARES = Pattern.compile("(?i)(?<![a-z])(init|setup|provision|topics(?!.ui))");

    /** The commands that {@link Commands} reads, and that make their script one that prepares Kafka. */
    private static final Pattern READ =
            Pattern.compile("(?=.* --create)(?=.* --topic).*|kafka-(acls.* --add|configs.* --alter).*");

    private static final String HTTP_WRITE = "(curl|wget)(?=.*(POST|PUT| -d| --(data|json|post))).*";

    /** The commands that create or change topics in any container. */
    private static final Pattern UNREAD = Pattern.compile("kafka-reassign-partitions.* --execute.*"
            + "|kafka-configs.* --add-config-file.*|ksql .*(<| -[ef] | --execute| --file).*|ksql-migrations.* apply.*"
            + "|" + HTTP_WRITE + "/(topics/?|topics/\\S+/configs\\S*|ksql)( .*)?");

    private static final Pattern PROVISIONS = Pattern.compile("(terraform|(open)?tofu).* apply.*|pulumi.* up.*");

    /** The images that run the program of their name, so that a command has only its arguments. */
    private static final String ENTRY_POINTS = "flyway|liquibase|kcat|kafkacat|curl|terraform|opentofu|pulumi";

    /** Built-ins, tools for files, waiting and databases, and those of Kafka that leave a topic's settings alone. */
    private static final Pattern HARMLESS = Pattern.compile("(?!" + HTTP_WRITE + "|wait-for.* -- )("
            + "[\\[:]|\\$@|for|case|esac|done|fi|test|true|false|set|unset|export|local|declare|readonly|read|shift|cd"
            + "|exit|return|break|continue|trap|wait|let|command|which|echo|printf|sleep|date|seq|expr|hostname"
            + "|cat|tee|grep|sed|awk|cut|tr|wc|head|tail|sort|uniq|jq|base64|envsubst|basename|dirname"
            + "|ls|cp|mv|rm|ln|mkdir|touch|chmod|chown|openssl|keytool"
            + "|nc|ping|nslookup|getent|curl|wget|cub|dub|wait-for(-it)?(\\.sh)?|kcat|kafkacat"
            + "|flyway|liquibase|psql|pg_isready|mysql"
            + "|kafka-(topics|acls|configs|storage|features|cluster|broker-api-versions|metadata-quorum|consumer-groups"
            + "|get-offsets|log-dirs|leader-election|reassign-partitions|(\\w+-)?console-\\w+|\\w+-perf-test)(\\.sh)?"
            + "|(\\$\\S+|rpk|kaf|kafkactl) (.* )?(--)?(list|describe|info|health|acl))( .*)?");

    private UnreadTopics() {}

    /** Returns whether a statement of a command or a script creates topics. */
    static boolean isIn(String statement) {
        return CALL.matcher(statement).find();
    }

    /** Returns whether the names in a container say that it creates topics. */
    static boolean isNamedIn(Container container) {
        return isIn(identity(container))
                || Stream.of(
                                Stream.of(
                                        identity(container), container.command().value()),
                                container.environment().keySet().stream(),
                                container.files().stream().map(InputText::name),
                                container.unread().stream().map(DeclaredSetting::value))
                        .flatMap(texts -> texts)
                        .anyMatch(text -> NAME.matcher(text).find());
    }

    /**
     * Returns whether a container runs a command that may create or change topics, and that is not read. Where Kafka is
     * prepared, that is every command that is not known to be harmless.
     */
    static boolean isRunBy(Container container, boolean oneOffJob) {
        boolean prepares = (oneOffJob || PREPARES.matcher(identity(container)).find())
                && container.isAboutKafka()
                && !SettingName.isOfTool(container.program());
        List<List<String>> scripts = new ArrayList<>(container.files().stream()
                .filter(file -> file.name().endsWith(".sh"))
                .map(file -> commands(file.text(), container, new HashSet<>()))
                .toList());
        String command = container.command().value();
        boolean onlyArguments = command.startsWith("-")
                || (container.program().matches(ENTRY_POINTS) && !command.matches("(?s)([./]|(ba|a)?sh\\b).*"));
        if (onlyArguments || (command.isEmpty() && scripts.stream().noneMatch(UnreadTopics::hasRead))) {
            command = (container.program().isEmpty() ? "unknown" : container.program()) + " " + command;
        }
        scripts.add(commands(command, container, new HashSet<>()));
        return scripts.stream().anyMatch(script -> {
            boolean strict = prepares || hasRead(script);
            return script.stream().anyMatch(each -> isUnread(each, strict, container));
        });
    }

    private static boolean hasRead(List<String> commands) {
        return commands.stream().anyMatch(READ.asMatchPredicate());
    }

    private static boolean isUnread(String command, boolean preparesKafka, Container container) {
        if (command.startsWith("connect-mirror-maker")) {
            // Unless it states a replication factor, MirrorMaker creates its topics with one of its own.
            return container.files().stream()
                    .filter(file -> file.name().endsWith(".properties"))
                    .flatMap(file -> file.properties().keySet().stream())
                    .noneMatch(name -> name.matches("([^.]+->[^.]+\\.)?replication\\.factor"));
        } else if (PROVISIONS.matcher(command).matches()) {
            List<InputText> plans = container.files().stream()
                    .filter(file -> file.name().endsWith(".tf"))
                    .toList();
            return plans.isEmpty()
                    || plans.stream().anyMatch(plan -> plan.text().matches("(?s).*(kafka|module ).*"));
        }
        return UNREAD.matcher(command).matches()
                || (preparesKafka
                        && !READ.matcher(command).matches()
                        && !HARMLESS.matcher(command).matches());
    }

    /** Returns the commands of a script, with those of each mounted script in place of its first call. */
    private static List<String> commands(String script, Container container, Set<String> called) {
        List<String> commands = new ArrayList<>();
        for (String command : ShellScript.commands(script)) {
            String program = ShellScript.program(command);
            List<InputText> mounted = container.files().stream()
                    .filter(file -> file.name().equals(program) && program.endsWith(".sh"))
                    .toList();
            if (mounted.isEmpty() || HARMLESS.matcher(command).matches()) {
                commands.add(command);
            } else if (called.add(program)) {
                mounted.forEach(file -> commands.addAll(commands(file.text(), container, called)));
            }
        }
        return commands;
    }

    private static String identity(Container container) {
        return container.name() + " " + container.program();
    }

    /** Returns whether a resource of Kubernetes, with these paths in its specification, may create topics. */
    static boolean isPossibleIn(String kind, Set<String> paths) {
        // Unless it states a replication factor, MirrorMaker creates its topics with one of its own.
        boolean mirrors = paths.stream().anyMatch(path -> path.contains(".sourceConnector."))
                && paths.stream().noneMatch(path -> path.endsWith(".sourceConnector.config.replication.factor"));
        return kind.contains("Topic")
                || mirrors
                || paths.stream().anyMatch(path -> NAME.matcher(path).find());
    }

    /** Returns the text of the {@linkplain Note.Kind#UNTESTED note} on such a part. */
    static String describe(String part, String origin) {
        return part + " at " + origin + " may create or change topics, which was not tested; assess a copy of the files"
                + " without it, and with its topics in Strimzi's KafkaTopic or in 'kafka-topics --create'";
    }
}
