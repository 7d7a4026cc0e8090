package io.sunder.harness.cli.setup;

import io.sunder.harness.broker.TargetFileSyntax;
import io.sunder.harness.cli.option.OutputFile;
import io.sunder.harness.scenario.ScenarioSyntax;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code sunder setup schemas}: writes the JSON Schemas with which editors complete and validate Sunder's files. */
@Command(
        name = "schemas",
        description = {
            "Writes the JSON Schemas of scenarios and target files, for editors.",
            "Run it again after an upgrade of Sunder."
        },
        footer = {
            "",
            "An editor uses a schema if the first line of a YAML file names it:",
            "  " + SchemasCommand.MODELINE + SchemasCommand.SCENARIO,
            "  " + SchemasCommand.MODELINE + SchemasCommand.TARGET
        })
public final class SchemasCommand implements Runnable {
    static final String MODELINE = "# yaml-language-server: $schema=./";
    static final String SCENARIO = "sunder-scenario.schema.json";
    static final String TARGET = "sunder-target.schema.json";

    @Parameters(arity = "0..1", paramLabel = "DIR", description = "An existing directory (default: the current one).")
    private Path directory = Path.of("");

    @Override
    public void run() {
        write(directory.resolve(SCENARIO), ScenarioSyntax.jsonSchema());
        write(directory.resolve(TARGET), TargetFileSyntax.jsonSchema());
    }

    static void write(Path file, String text) {
        OutputFile.write(file, out -> out.write(text));
        System.out.println("wrote " + file);
    }
}
