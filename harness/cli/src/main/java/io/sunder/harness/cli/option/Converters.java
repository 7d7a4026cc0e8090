package io.sunder.harness.cli.option;

import io.sunder.harness.broker.Node;
import io.sunder.harness.campaign.Seeds;
import io.sunder.harness.campaign.WorkShard;
import io.sunder.harness.fault.random.NemesisKind;
import io.sunder.harness.fault.random.NemesisKinds;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.AnomalyNames;
import io.sunder.histories.verdict.AnomalySelector;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts command-line arguments to values. Errors say what was expected; picocli's own would name Java types. */
public final class Converters {

    private Converters() {}

    /** Registers the converters for a command and all its subcommands. */
    public static void register(CommandLine command) {
        command.registerConverter(Integer.class, integer(Integer::valueOf));
        command.registerConverter(int.class, integer(Integer::valueOf));
        command.registerConverter(Long.class, integer(Long::valueOf));
        command.registerConverter(long.class, integer(Long::valueOf));
        command.registerConverter(Duration.class, of(Converters::duration));
        command.registerConverter(NameValue.class, of(NameValue::parse));
        command.registerConverter(ClusterRuntime.class, of(Runtimes::named));
        command.registerConverter(NemesisKind.class, of(Converters::nemesis));
        command.registerConverter(AnomalySelector.class, of(Converters::anomaly));
        command.registerConverter(LinkEngine.class, of(LinkEngine::parse));
        command.registerConverter(Seeds.class, of(Seeds::parse));
        command.registerConverter(WorkShard.class, of(WorkShard::parse));
    }

    /** Wraps errors in {@link TypeConversionException}, the only exception whose message picocli prints as is. */
    private static <T> ITypeConverter<T> of(Function<String, T> parse) {
        return text -> {
            try {
                return parse.apply(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(String.valueOf(e.getMessage()));
            }
        };
    }

    private static <N extends Number> ITypeConverter<N> integer(Function<String, N> parse) {
        return text -> {
            try {
                return parse.apply(text);
            } catch (NumberFormatException e) {
                throw new TypeConversionException(
                        "'" + text + "' is " + (text.matches("[+-]?\\d+") ? "out of range" : "not an integer"));
            }
        };
    }

    private static Duration duration(String text) {
        return DurationText.parse(text)
                .orElseThrow(() ->
                        new IllegalArgumentException("'" + text + "' is not a duration such as 500ms, 45s or 1m30s"));
    }

    private static NemesisKind nemesis(String text) {
        return NemesisKinds.named(text.trim());
    }

    /** Returns the guarantee or the anomaly with this name, or throws {@link IllegalArgumentException}. */
    public static AnomalySelector anomaly(String text) {
        return AnomalySelector.named(text).orElseThrow(() -> new IllegalArgumentException(AnomalyNames.unknown(text)));
    }

    /** Returns whether the text is the path of an executable file. */
    public static boolean isProgram(String text) {
        try {
            Path path = Path.of(text);
            return Files.isRegularFile(path) && Files.isExecutable(path);
        } catch (InvalidPathException e) {
            return false;
        }
    }

    /** An argument of the form {@code NAME=VALUE}, split at the first equals sign. The value may be empty. */
    public record NameValue(String name, String value) {
        static NameValue parse(String text) {
            int sign = text.indexOf('=');
            if (sign < 1) {
                throw new IllegalArgumentException("'" + text + "' is not of the form NAME=VALUE");
            }
            return new NameValue(text.substring(0, sign), text.substring(sign + 1));
        }

        /** Converts the pairs to a map; if a name is repeated, the last value wins. */
        public static Map<String, String> map(List<NameValue> all) {
            Map<String, String> map = new LinkedHashMap<>();
            all.forEach(one -> map.put(one.name(), one.value()));
            return map;
        }
    }

    /** Converts a node, such as {@code 2} or {@code broker-2}, to its id. */
    public static final class NodeId implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return Node.idOf(text)
                    .orElseThrow(
                            () -> new TypeConversionException("'" + text + "' is not a node such as 2 or broker-2"));
        }
    }

    /** Converts counts such as {@code 500}, {@code 250k} or {@code 10M}. */
    public static final class Count implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            if (!text.matches("[1-9]\\d{0,8}[kM]?")) {
                throw new TypeConversionException("'" + text + "' is not a count such as 500, 250k or 10M");
            }
            String digits = text.replaceAll("[kM]", "");
            long factor = text.endsWith("k") ? 1_000 : text.endsWith("M") ? 1_000_000 : 1;
            return Long.parseLong(digits) * factor;
        }
    }
}
