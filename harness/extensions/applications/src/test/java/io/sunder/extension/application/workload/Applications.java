package io.sunder.extension.application.workload;

import io.sunder.extension.application.workload.Output.Expected;
import io.sunder.histories.history.ApplicationContract.Compare;
import io.sunder.histories.history.ApplicationContract.ProcessingGuarantee;
import io.sunder.workloads.application.Application;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates applications that write the topic {@code out}. */
public final class Applications {
    private Applications() {}

    static ApplicationSpec reading(Input... inputs) {
        return of("value", new Expected.OnePerInput(), Compare.ALL, new ComparedContent.Value(), inputs);
    }

    public static ApplicationSpec of(
            String id, Expected expected, Compare compare, ComparedContent content, Input... inputs) {
        return new ApplicationSpec(
                Path.of("/"),
                Map.of(),
                List.of(),
                Optional.empty(),
                List.of(new Application.Program(
                        "a",
                        new Application.Launch(Optional.of("true"), Optional.empty(), Map.of(), Optional.empty()),
                        1)),
                Optional.empty(),
                List.of(inputs),
                List.of(new Output(
                        "out",
                        new Output.Topics(List.of("out"), Optional.empty()),
                        ProcessingGuarantee.EXACTLY_ONCE,
                        IdLocation.parse(id),
                        false,
                        expected,
                        compare,
                        content,
                        false,
                        List.of(),
                        Optional.empty())),
                Optional.empty(),
                Application.PROBE_TOPIC);
    }
}
