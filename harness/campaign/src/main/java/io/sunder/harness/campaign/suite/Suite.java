package io.sunder.harness.campaign.suite;

import io.sunder.harness.error.UsageException;
import io.sunder.harness.extension.BundledExtensions;
import io.sunder.harness.extension.Extension;
import io.sunder.harness.extension.Extensions;
import io.sunder.harness.scenario.MatrixCell;
import io.sunder.harness.scenario.MatrixCell.Coordinates;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.histories.history.Suggestion;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** A set of scenarios that say what fails, and pin no setting. */
public interface Suite {
    String OPTION = "--suite";

    /** An extension that adds suites. */
    interface Provider extends Extension {
        List<Suite> suites();
    }

    /**
     * The scenarios of a suite for one configuration.
     *
     * @param cells have {@linkplain ScenarioDocument#isGenerated generated} documents, with all settings
     * @param notes what was assumed or left out, each with a label such as {@code left out:}
     * @param untested the reasons why the job cannot pass
     */
    record Scenarios(List<MatrixCell> cells, List<String> notes, List<String> untested) {}

    /** Lets rows share one row if they have the same outcome, and differ only in the value of one key. */
    interface Grouping {
        String key();

        /** Describes exactly some of all values, in phrases of which the first covers the most. */
        List<String> describe(Set<String> some, Set<String> all);
    }

    String name();

    /** Returns one line for {@code sunder list}. */
    String description();

    /**
     * Returns the scenarios for the configuration in the user's files, or for a sound one if there are none.
     *
     * @param options compiles a generated document with the user's options
     */
    Scenarios scenarios(List<Path> files, Function<ScenarioDocument, Scenario> options);

    /** Returns how the table groups the rows whose {@linkplain Coordinates#scenario scenario} is this suite's name. */
    default Optional<Grouping> grouping() {
        return Optional.empty();
    }

    /** Returns the suites of all extensions. */
    static List<Suite> all() {
        return Extensions.extend("suite", List.of(), Provider.class, Provider::suites, Suite::name);
    }

    /** Returns a suite, or throws a {@link UsageException}. */
    static Suite named(String name) {
        return all().stream()
                .filter(suite -> suite.name().equals(name))
                .findFirst()
                .orElseThrow(() -> {
                    BundledExtensions.require(BundledExtensions.Term.OPTION, OPTION);
                    return new UsageException("unknown suite '" + name + "'; "
                            + Suggestion.orAll(
                                    name, all().stream().map(Suite::name).toList()));
                });
    }
}
