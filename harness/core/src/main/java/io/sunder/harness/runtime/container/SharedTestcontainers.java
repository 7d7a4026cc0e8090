package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.model.Network.Ipam;
import java.lang.reflect.Field;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.commons.lang3.reflect.FieldUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.dockerclient.DockerClientConfigUtils;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.utility.ResourceReaper;

/**
 * Keeps Testcontainers from pulling its helper images for Sunder, which needs none of them. Without a registry, each
 * such pull is retried for minutes.
 *
 * <p>Testcontainers reads the settings for this only from the environment, which a JUnit extension cannot change, and
 * which also governs the test's own containers. This class therefore sets two private fields. If a later version lacks
 * them, Testcontainers behaves as it does by default. Thread-safe.
 */
final class SharedTestcontainers {
    private static final Logger LOG = LoggerFactory.getLogger(SharedTestcontainers.class);

    private static int callsWithoutRyuk;
    private static boolean ryukIsDeferred;

    private SharedTestcontainers() {}

    /**
     * Makes a call without starting Ryuk, the container that removes what a JVM leaves behind. Ryuk is marked as
     * started only during such calls, so the next container of the user starts it as usual.
     */
    static <T> T withoutRyuk(Supplier<T> call) {
        Optional<AtomicBoolean> started = read(ResourceReaper.instance(), "started", AtomicBoolean.class);
        started.ifPresent(SharedTestcontainers::deferRyuk);
        try {
            return call.get();
        } finally {
            started.ifPresent(SharedTestcontainers::allowRyuk);
        }
    }

    private static synchronized void deferRyuk(AtomicBoolean started) {
        if (callsWithoutRyuk++ == 0) {
            ryukIsDeferred = started.compareAndSet(false, true);
        }
    }

    private static synchronized void allowRyuk(AtomicBoolean started) {
        if (--callsWithoutRyuk == 0 && ryukIsDeferred) {
            started.set(false);
        }
    }

    /** Returns whether this JVM shares a container with the engine, so that mapped ports are on its own loopback. */
    static boolean isBesideEngine(DockerClientFactory factory) {
        try {
            return DockerClientConfigUtils.IN_A_CONTAINER
                    && "unix"
                            .equals(factory.getTransportConfig().getDockerHost().getScheme())
                    && NetworkInterface.getByName("docker0") != null;
        } catch (SocketException e) {
            return false;
        }
    }

    /**
     * Makes {@code localhost} the host of all mapped ports if the engine does not report its gateway. Testcontainers
     * would then pull an image to look for it.
     */
    static void avoidSearchForGateway(DockerClientFactory factory) {
        read(factory, "strategy", DockerClientProviderStrategy.class).ifPresent(strategy -> {
            Ipam bridge = strategy.getDockerClient()
                    .inspectNetworkCmd()
                    .withNetworkId("bridge")
                    .exec()
                    .getIpam();
            if (Objects.requireNonNullElse(bridge.getConfig(), List.<Ipam.Config>of()).stream()
                    .allMatch(config -> config.getGateway() == null)) {
                write(strategy, "dockerHostIpAddress", "localhost");
            }
        });
    }

    private static <T> Optional<T> read(Object owner, String name, Class<T> type) {
        try {
            Field field = FieldUtils.getField(owner.getClass(), name, true);
            return Optional.ofNullable(field == null ? null : field.get(owner))
                    .filter(type::isInstance)
                    .map(type::cast);
        } catch (IllegalAccessException e) {
            LOG.warn("Testcontainers' field {} cannot be read", name, e);
            return Optional.empty();
        }
    }

    private static void write(Object owner, String name, Object value) {
        try {
            FieldUtils.writeField(owner, name, value, true);
        } catch (IllegalAccessException | IllegalArgumentException e) {
            LOG.warn("Testcontainers' field {} cannot be set", name, e);
        }
    }
}
