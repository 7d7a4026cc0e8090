package io.sunder.harness.scenario;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.io.yaml.ChoiceSyntax;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.Syntax;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.histories.history.Claim;
import io.sunder.histories.history.ContractJson;
import java.util.List;
import java.util.stream.Stream;

/** The key {@code claim}: {@code [durability, acks=all]}, or a mapping of settings such as {@code {acks: all}}. */
final class ClaimSyntax {
    private static final List<String> FIELDS =
            List.of("acks", "retention", "assignment", "follower-reads", "ordered-sends");

    static final Syntax SYNTAX = ChoiceSyntax.mappingOr(
            MappingSyntax.of(Stream.of(FIELDS, ContractJson.KAFKA_NAMES.keySet(), ContractJson.KAFKA_NAMES.values())
                    .flatMap(names -> names.stream())
                    .map(name -> key(
                            name, ScalarSyntax.TEXT, "The value that the checks assume, whatever the settings say."))
                    .toArray(KeySyntax[]::new)),
            ChoiceSyntax.oneOrList(ScalarSyntax.TEXT));

    private ClaimSyntax() {}

    /** Parses a value that has the {@link #SYNTAX}. */
    static Claim parse(YamlValue claim) {
        List<String> words = claim.isMap()
                ? claim.strings().entrySet().stream().map(Object::toString).toList()
                : (claim.isList() ? claim.list() : List.of(claim))
                        .stream().map(YamlValue::text).toList();
        try {
            return Claim.parse(words);
        } catch (IllegalArgumentException e) {
            throw claim.error(String.valueOf(e.getMessage()));
        }
    }
}
