package io.sunder.harness.io.yaml;

import io.sunder.harness.error.ScenarioException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the errors of one file so that they are reported together: those of its {@link Syntax}, and those found
 * while its parts are read. Callers replace an invalid part with a value that causes no follow-up errors.
 */
public final class ParseErrors {
    private final List<ScenarioException> malformed = new ArrayList<>();
    private final List<ScenarioException> unreadable = new ArrayList<>();

    /**
     * Collects every violation of a syntax.
     *
     * @param resolvers by the name of a {@link NamedSyntax}, a function that throws if a value refers to nothing
     */
    public void check(YamlValue value, Syntax syntax, Map<String, Consumer<YamlValue>> resolvers) {
        new SyntaxCheck(error -> malformed.addAll(error.parts()), resolvers, List.of()).check(value, syntax);
    }

    /** Parses one part of the file. If the part is invalid, collects its errors and returns empty. */
    public <T> Optional<T> read(Supplier<T> part) {
        try {
            return Optional.of(part.get());
        } catch (ScenarioException e) {
            add(e);
            return Optional.empty();
        }
    }

    /** Collects an error. It is omitted if the same value also violates the syntax. */
    public void add(ScenarioException error) {
        unreadable.addAll(error.parts());
    }

    public boolean isEmpty() {
        return malformed.isEmpty() && unreadable.isEmpty();
    }

    /** Throws a {@link ScenarioException} with one line per collected error, in file order, if there are any. */
    public void throwAny() {
        if (isEmpty()) {
            return;
        }
        Set<String> reported = malformed.stream().map(ScenarioException::path).collect(Collectors.toSet());
        throw new ScenarioException(Stream.concat(
                        malformed.stream(), unreadable.stream().filter(error -> !reported.contains(error.path())))
                .toList());
    }
}
