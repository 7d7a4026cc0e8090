package io.sunder.extension.application.deployment;

import io.sunder.extension.application.workload.ApplicationSpec;
import io.sunder.harness.cluster.ClientAccess;
import io.sunder.harness.cluster.Routes;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.scenario.ScenarioFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;

/** Prepares applications that run without a cluster. */
public final class Deployments {
    private Deployments() {}

    /**
     * Returns the environment of a workload with some keys. Instance N has the broker {@code 127.0.0.1:port.apply(N)}.
     */
    public static ApplicationEnvironment environment(String keys, Path directory, IntUnaryOperator port) {
        ApplicationSpec application = ScenarioFile.parse(
                        directory.resolve("s.yaml").toString(),
                        "{name: s, workload: {name: application, directory: '" + directory
                                + "', writes: b, guarantee: exactly-once, "
                                + (keys.contains("send") ? "" : "reads: a, ") + keys + "}}")
                .workload()
                .application()
                .map(ApplicationSpec.class::cast)
                .orElseThrow();
        IntFunction<ClientAccess> access = number -> new ClientAccess("127.0.0.1:" + port.applyAsInt(number), Map.of());
        return new ApplicationEnvironment(
                application,
                directory,
                access.apply(0),
                number -> new Routes(access.apply(number), Map.of()),
                Optional.empty());
    }

    /** Starts the instances. */
    public static Deployment start(ApplicationEnvironment environment, ApplicationInstance.Listener listener) {
        Deployment deployment = new Deployment(
                environment, listener, () -> ApplicationNetwork.create(ImageSettings.of(System.getenv()), step -> {}));
        deployment.all().forEach(ApplicationInstance::start);
        return deployment;
    }

    /** Returns the key with a shell command. */
    public static String command(String command) {
        return "command: '" + command.replace("'", "''") + "'";
    }
}
