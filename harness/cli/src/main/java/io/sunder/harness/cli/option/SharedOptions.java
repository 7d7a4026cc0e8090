package io.sunder.harness.cli.option;

import io.sunder.harness.campaign.HuntProvider;
import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.baseline.BaselineFile;
import io.sunder.harness.campaign.triage.ReferenceBuild;
import io.sunder.harness.cli.option.Converters.NameValue;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.extension.BundledExtensions.Term;
import io.sunder.harness.extension.Extensions;
import io.sunder.harness.report.HtmlTemplates;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.histories.history.ContractJson;
import io.sunder.histories.history.Requirements;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/** Mixins for the options that several commands have. See also {@link StoreOption} and {@link RunOptions}. */
public final class SharedOptions {
    private SharedOptions() {}

    /** The option {@code --jobs}. */
    public static final class Jobs {
        @Option(
                names = "--jobs",
                paramLabel = "N",
                description = "Number of parallel runs (default: ${DEFAULT-VALUE}; in simulation, one for each core).")
        private int count;

        @Spec(Spec.Target.MIXEE)
        private CommandSpec command = CommandSpec.create();

        public Jobs(int defaultCount) {
            count = defaultCount;
        }

        /** Returns the number of jobs, or throws a usage error if it is not positive. */
        public int count() {
            return UsageException.requireAtLeast(1, "--jobs", count);
        }

        /** Like {@link #count()}, but the default depends on the runtime. */
        public int count(ClusterRuntime runtime) {
            return countOr(runtime.parallelism().orElse(count));
        }

        /** Like {@link #count()}, but with another default. */
        public int countOr(int defaultCount) {
            return command.commandLine().getParseResult().hasMatchedOption("--jobs") ? count() : defaultCount;
        }
    }

    /** The option {@code --scratch}. */
    public static final class Scratch {
        @Option(
                names = "--scratch",
                paramLabel = "DIR",
                description = "The directory for temporary files (default: the system's).")
        public Path directory = Path.of(System.getProperty("java.io.tmpdir"));
    }

    public static final class Compare {
        @Option(names = "--compare", paramLabel = "DIR", description = "Compare with the campaign in this directory.")
        public Optional<Path> directory = Optional.empty();
    }

    public static final class BaselineOption {
        @Option(
                names = "--baseline",
                paramLabel = "FILE|kafka|none",
                description =
                        "Known findings, which are listed but do not fail the command: a file, or the bugs of Kafka's releases"
                                + " (default: " + BaselineFile.DEFAULT_NAME + " if it exists, otherwise none).")
        private Optional<String> source = Optional.empty();

        public Baseline read() {
            String name = source.orElse(
                    Files.exists(Path.of(BaselineFile.DEFAULT_NAME)) ? BaselineFile.DEFAULT_NAME : "none");
            return switch (name) {
                case "none" -> Baseline.NONE;
                case Baseline.KAFKA -> Baseline.kafka();
                default -> Baseline.read(Path.of(name));
            };
        }
    }

    public static final class ReferenceOption {
        @Option(
                names = "--reference",
                paramLabel = "BUILD",
                description = "Run the scenario of each finding on this target too, such as kafka:4.4.0."
                        + " A finding that both builds have does not fail the command.")
        private Optional<String> target = Optional.empty();

        /** Returns the reference as it was given. */
        public Optional<String> target() {
            return target;
        }

        public Optional<ReferenceBuild> read() {
            return target.map(name -> Extensions.required(HuntProvider.class, Term.OPTION, "--reference")
                    .reference(name));
        }
    }

    public static final class Fresh {
        @Option(names = "--fresh", description = "Start again: delete the results and runs in the directory.")
        public boolean enabled;
    }

    public static final class Output {
        @Option(
                names = {"-o", "--output"},
                paramLabel = "FILE",
                description = "The file to write, compressed if it ends in .gz or .zst (default: standard output).")
        public Path file = OutputFile.STANDARD;
    }

    /** The options {@code --require} and {@code --contract}. */
    public static final class RequirementOptions {
        @Option(
                names = "--require",
                paramLabel = "GUARANTEE",
                split = ",",
                description =
                        "A guarantee that must hold whatever the settings allow, such as no-duplicates; separated by commas."
                                + " By default no record may be lost, and no consumer may go back; 'contract' removes that default.")
        private List<String> words = new ArrayList<>();

        @Option(
                names = "--contract",
                paramLabel = "SETTING=VALUE",
                split = ",",
                description =
                        "A setting that the checks assume, such as acks=all or min.insync.replicas=2; separated by commas.")
        private List<NameValue> settings = new ArrayList<>();

        @Option(
                names = "--" + Requirements.WAIVER,
                description =
                        "Accept evidence that is absent, cut or guessed, such as a history without its trace. The first line then says so.")
        private boolean allowMissingEvidence;

        public Requirements requirements() {
            return UsageException.wrapInvalid(() -> Requirements.parse(words, NameValue.map(settings)))
                    .allowingMissingEvidence(allowMissingEvidence);
        }

        /** Returns the requirements for an import, whose contract has the settings; see {@link #contractFields}. */
        public Requirements withoutSettings() {
            return UsageException.wrapInvalid(() -> Requirements.parse(words))
                    .allowingMissingEvidence(allowMissingEvidence);
        }

        public ObjectNode contractFields() {
            return UsageException.wrapInvalid(() -> ContractJson.parseFields(NameValue.map(settings)));
        }

        /** Returns the option {@code --contract} as shell words. */
        public Stream<String> settingWords() {
            return settings.stream()
                    .map(one -> "--contract " + HtmlTemplates.shellQuote(one.name() + "=" + one.value()));
        }
    }
}
