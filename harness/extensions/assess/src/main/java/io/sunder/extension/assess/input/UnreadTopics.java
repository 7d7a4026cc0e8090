package io.sunder.extension.assess.input;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes the parts of a user's files that may create topics in a way that cannot be read. */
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

    /** Kafka's tools that prepare a cluster in other ways. */
    private static final String OTHER_TOOLS = "kafka-(acls|configs|storage|features|console-)";

    private UnreadTopics() {}

    /** Returns whether a statement of a command or a script creates topics. */
    static boolean isIn(String statement) {
        return CALL.matcher(statement).find();
    }

    /**
     * Returns whether a container, in which no topic was found, may create some: its names say so, or it prepares Kafka
     * with a program that the files do not show.
     */
    static boolean isPossibleIn(Container container, boolean oneOffJob, Commands commands) {
        String identity = container.name() + " " + container.image().value().replaceFirst(".*/", "");
        boolean named = Stream.of(
                        Stream.of(identity, container.command().value()),
                        container.environment().keySet().stream(),
                        container.files().stream().map(InputText::name),
                        container.unread().stream().map(DeclaredSetting::value))
                .flatMap(texts -> texts)
                .anyMatch(text -> NAME.matcher(text).find());
        boolean prepares = (oneOffJob || PREPARES.matcher(identity).find())
                && container.isAboutKafka()
                && !commands.mention(OTHER_TOOLS);
        return named || prepares || isIn(identity);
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
        return part + " at " + origin + " may create topics, which were not tested; assess a copy of the files without"
                + " it, and with its topics in Strimzi's KafkaTopic or in 'kafka-topics --create'";
    }
}
