package io.sunder.harness.scenario;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.io.yaml.ChoiceSyntax;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.Syntax;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.ContractJson;
import io.sunder.histories.history.Requirements;
import java.util.function.Function;
import java.util.stream.Stream;

/** The keys {@code require}, as in {@code [contract, order]}, and {@code contract}, as in {@code {acks: all}}. */
final class RequirementsSyntax {
    static final Syntax REQUIRE = ChoiceSyntax.oneOrList(ScalarSyntax.TEXT);

    static final Syntax CONTRACT = MappingSyntax.of(Stream.concat(
                    ContractJson.fieldNames().stream(), ContractJson.KAFKA_NAMES.keySet().stream())
            .map(name -> key(name, ScalarSyntax.TEXT, "The value that the checks assume, whatever the settings say."))
            .toArray(KeySyntax[]::new));

    private RequirementsSyntax() {}

    /** Parses both keys of a scenario. */
    static Requirements parse(Entries file) {
        Requirements written = parse(file, "require", RequirementsSyntax::guarantees);
        return written.and(parse(file, "contract", value -> Requirements.assuming(value.strings())));
    }

    private static Requirements guarantees(YamlValue words) {
        return Requirements.parse(
                words.oneOrList().stream().map(YamlValue::text).toList());
    }

    private static Requirements parse(Entries file, String key, Function<YamlValue, Requirements> parser) {
        try {
            return file.find(key).map(parser).orElse(Requirements.DEFAULT);
        } catch (IllegalArgumentException e) {
            throw file.find(key).orElseThrow().error(String.valueOf(e.getMessage()));
        }
    }
}
