package io.sunder.extension.assess;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.extension.assess.input.ConfigurationFiles;
import io.sunder.harness.cli.setup.InitCommand;
import io.sunder.harness.scenario.ScenarioWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads a user's configuration for {@code sunder init --from}. The jar also adds {@link AssessCommand}. */
public final class AssessExtension implements InitCommand.Importer {
    @Override
    public String name() {
        return "assess";
    }

    @Override
    public String scenario(String name, List<Path> files, Optional<String> target) {
        Configuration read = ConfigurationFiles.read(files, target);
        StringBuilder text = new StringBuilder();
        read.notes().forEach(note -> text.append("# %s: %s\n".formatted(note.label(), note.text())));
        text.append("# Add the faults to test; 'sunder list faults' shows all kinds.\n");
        if (read.has(Configuration.Property.EPHEMERAL_BROKERS)) {
            text.append("# A scenario has no ephemeral storage, so use 'wipe' wherever a broker fails.\n");
        }
        return text + ScenarioWriter.text(read.scenario().withName(name));
    }
}
