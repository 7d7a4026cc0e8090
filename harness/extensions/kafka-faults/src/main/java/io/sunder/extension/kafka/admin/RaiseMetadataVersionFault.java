package io.sunder.extension.kafka.admin;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.admin.AdminInjection;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.histories.history.event.FaultEffects;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Raises the metadata version to the latest that the nodes support. The other features keep their levels, so the
 * contract stays the same. The witness is the controller's response, and the heal does nothing.
 */
public record RaiseMetadataVersionFault() implements Fault {
    private static final String LATEST = "latest";

    public static final FaultKind KIND = FaultKind.of(
                    key(
                            "raise-metadata-version",
                            ScalarSyntax.keywords(List.of(LATEST), "is not a metadata version"),
                            "raises metadata.version to the latest that the nodes support"),
                    LATEST,
                    (value, names) -> new RaiseMetadataVersionFault())
            .worded("metadata.version is raised")
            .excludedFromRandom("it cannot be undone");

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return LATEST;
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(PossibleEffects.of(), new Requirement.Api(ApiKeys.UPDATE_FEATURES));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new AdminInjection(context, List.of("metadata.version"), FaultEffects.NONE) {
            @Override
            public void start() {
                proof = administrator.finalizeLatest();
            }

            @Override
            public Optional<String> whyNoWitness() {
                return Optional.of("no rise of metadata.version was confirmed. It must be below the latest, as with"
                        + " features: {metadata.version: 21}");
            }
        });
    }
}
