package io.sunder.harness.scenario;

import io.sunder.harness.extension.BundledExtensions.Term;
import io.sunder.harness.extension.Extensions;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.scenario.ConfigurationReader.Imported;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The user's files of configuration. An instance reads them once for each target, so each job needs a new one. */
public final class FromFiles {
    public static final String OPTION = "--from";
    static final String KEY = "from";

    private final List<Path> files;
    private final Map<Optional<String>, Imported> byTarget = new HashMap<>();

    public FromFiles(List<Path> files) {
        this.files = List.copyOf(files);
    }

    /** Returns the files of a scenario's {@code from}, which are relative to that scenario. */
    static FromFiles of(YamlValue from) {
        Path here = Path.of("").toAbsolutePath();
        return new FromFiles(ScenarioSyntax.FROM.syntax().require(from).oneOrList().stream()
                .map(YamlValue::file)
                .map(file -> file.startsWith(here) ? here.relativize(file) : file)
                .toList());
    }

    List<String> names() {
        return files.stream().map(Path::toString).toList();
    }

    Imported read(Optional<String> target) {
        return byTarget.computeIfAbsent(
                target,
                _ -> Extensions.required(ConfigurationReader.class, Term.OPTION, OPTION)
                        .read(files, target));
    }
}
