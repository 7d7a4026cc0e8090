package io.sunder.extension.application.scenario;

import io.sunder.extension.application.workload.ApplicationSpec;
import io.sunder.extension.application.workload.Input;
import io.sunder.harness.io.yaml.SecretSettings;
import java.util.ArrayList;
import java.util.List;

/** Masks the secrets in the commands, the variables and the headers of an application, and finds masked ones. */
public final class ApplicationSecrets {
    private ApplicationSecrets() {}

    public static ApplicationSpec masked(ApplicationSpec application) {
        return application.replacing((_, command) -> SecretSettings.maskedText(command), SecretSettings::masked);
    }

    /** Returns a phrase for each masked secret. */
    public static List<String> missing(ApplicationSpec application) {
        List<String> missing = new ArrayList<>();
        application.environments().stream()
                .flatMap(variables -> SecretSettings.missing(variables).stream())
                .forEach(name -> missing.add(name + " (in its workload's 'env')"));
        for (Input input : application.inputs()) {
            if (input.source() instanceof Input.Template given) {
                SecretSettings.missing(given.headers())
                        .forEach(name -> missing.add(name + " (in the 'headers' of its workload's input)"));
            }
        }
        SecretSettings.missing(application.commands())
                .forEach(key -> missing.add("a part of its workload's '" + key + "'"));
        return missing;
    }
}
