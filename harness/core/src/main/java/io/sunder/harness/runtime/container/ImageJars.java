package io.sunder.harness.runtime.container;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.runtime.ImageSettings;
import java.util.List;
import java.util.Optional;

/** Finds the jars of a target in an image, which each vendor lays out differently. */
final class ImageJars {
    /**
     * Prints the paths of Kafka's server jars. The usual directories take precedence, because Confluent's images have
     * further copies for their tools. Minimal images have no {@code find}.
     */
    static final String SEARCH = """
            list() {
                for directory; do
                    for jar in "$directory"/kafka_2.*.jar; do [ -f "$jar" ] && echo "$jar" && found=yes; done
                done
            }
            found=
            list /opt/kafka-home/libs "$KAFKA_HOME/libs" /opt/kafka/libs /usr/share/java/kafka
            [ -n "$found" ] || for top in /*; do
                case $top in /dev | /proc | /sys) continue ;; esac
                list "$top" "$top"/*/. "$top"/*/*/. "$top"/*/*/*/. "$top"/*/*/*/*/.
            done""";

    private ImageJars() {}

    /**
     * Returns the directory of the jars. Sunder's own images and the default image are known, and need no container.
     *
     * @throws UnsupportedImageException if the image has no jars, or those of another release
     */
    static String directory(DockerDaemon daemon, JvmTarget target, String image) {
        JvmTarget.Image known = target.image();
        boolean isDefault =
                target.equals(ImageFinder.KAFKA) && known.published().equals(Optional.of(image));
        if (isDefault || image.equals(known.local())) {
            return known.jars();
        }
        try (ShellContainer probe = new ShellContainer(daemon, image, RunContainer.newName())) {
            probe.withNetworkMode("none").start();
            if (target instanceof ApacheKafka.Release release) {
                return select(release, image, probe.run(SEARCH).text().lines().toList());
            }
            if (probe.run("set -- " + known.jars() + "/*.jar; [ -f \"$1\" ]").status() != 0) {
                throw new UnsupportedImageException("the image " + image + " has no jars in " + known.jars()
                        + "; name an image of " + target + ", or none");
            }
            return known.jars();
        }
    }

    /**
     * Returns the directory of the first server jar. A later one may be that of the image on which a fork was built.
     */
    static String select(ApacheKafka.Release release, String image, List<String> paths) {
        for (String path : paths) {
            int slash = path.lastIndexOf('/');
            Optional<String> version = ApacheKafka.serverVersion(path.substring(slash + 1));
            if (version.filter(release::matches).isPresent()) {
                return path.substring(0, slash);
            } else if (version.isPresent()) {
                throw new UnsupportedImageException(release.describeMismatch(version.get(), "the image " + image)
                        + "; in the name of an image, " + ImageSettings.VERSION + " or "
                        + ImageSettings.CONFLUENT_VERSION + " stands for the target's release");
            }
        }
        throw new UnsupportedImageException("the image " + image + " has no kafka_2.13-VERSION.jar in "
                + release.image().jars() + " or any other directory up to five levels deep; name an image with"
                + " Kafka's jars, or describe this one in a target file");
    }
}
