package io.sunder.harness.runtime.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.runtime.LinkEngine.EngineKind;
import io.sunder.harness.runtime.container.FakeDaemon.Reply;
import io.sunder.harness.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testcontainers.utility.DockerImageName;

/** Tests the choice of images and their pulls. {@code .ci/user-test} repeats the pulls with real daemons. */
class ImageFinderTest {
    private static final String KAFKA = "apache/kafka:4.4.0";
    private static final Reply DOWNLOAD = new Reply(200, """
            {"status":"Downloading","id":"a","progressDetail":{"current":3000000,"total":40000000}}
            {"status":"a last message that neither Docker nor Podman sends"}
            """);

    private final Set<String> present = ConcurrentHashMap.newKeySet();
    private final Map<String, Reply> failures = new ConcurrentHashMap<>();
    private final List<String> pulls = new CopyOnWriteArrayList<>();
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final List<String> retries = new CopyOnWriteArrayList<>();
    private boolean retrySucceeds;
    private FakeDaemon fake;

    @BeforeEach
    void open() throws IOException {
        fake = new FakeDaemon(this::reply);
    }

    @AfterEach
    void close() throws IOException {
        fake.close();
    }

    private Reply reply(String request) {
        if (request.contains("/images/create?")) {
            String tag = request.replaceFirst(".*tag=([^&]*).*", "$1");
            String image = request.replaceFirst(".*fromImage=([^&]*).*", "$1") + (tag.contains(":") ? "@" : ":") + tag;
            pulls.add(image);
            if (!failures.containsKey(image)) {
                present.add(image);
            }
            return failures.getOrDefault(image, DOWNLOAD);
        }
        boolean found = present.contains(request.replaceFirst(".*/images/(.*)/json", "$1"));
        return found ? new Reply(200, "{}") : new Reply(404, "{\"message\":\"no such image\"}");
    }

    private ImageFinder finder(UnaryOperator<DockerImageName> substitutor) {
        return new ImageFinder(
                new ImageSource(fake.daemon(0), Optional.of(lines::add), substitutor, Optional.of(this::retry)));
    }

    private String retry(DockerImageName name) {
        retries.add(name.toString());
        if (!retrySucceeds) {
            throw new IllegalStateException("a timeout without the reason");
        }
        present.add(name.toString());
        return name.toString();
    }

    private Images find(String target, Optional<EngineKind> engine, Map<String, String> named) {
        ImageSettings settings = ImageSettings.of(named, Map.of(), Map.of());
        return finder(name -> name)
                .find(new ImageRequest(Target.parse(target), FaultSupport.none(), engine, settings), lines::add);
    }

    @Test
    void pullsThePublishedImagesWithProgress() {
        Images images = find("kafka", Optional.empty(), Map.of());

        assertThat(images.describe()).isEqualTo("nodes " + KAFKA + ", links " + Images.TOXIPROXY);
        assertThat(pulls).containsExactly(KAFKA, Images.TOXIPROXY);
        assertThat(lines).containsExactly("pulling " + KAFKA, "pulling " + Images.TOXIPROXY);
    }

    @Test
    void namesAreSubstitutedButLocallyBuiltImagesAreStillFound() {
        ImageFinder finder = finder(name -> name.withRegistry("hub.test"));
        present.addAll(List.of("my-application:1", "both:1", "hub.test/both:1"));

        assertThat(finder.require(KAFKA)).isEqualTo("hub.test/" + KAFKA);
        assertThat(finder.require("both:1")).isEqualTo("hub.test/both:1");
        assertThat(finder.require("my-application:1")).isEqualTo("my-application:1");
        assertThat(pulls).containsExactly("hub.test/" + KAFKA);
    }

    @Test
    void aRequiredImageIsRetriedAfterTheReasonIsShown() {
        failures.put(KAFKA, new Reply(500, "{\"message\":\"connection reset\"}"));
        retrySucceeds = true;

        assertThat(finder(name -> name).require(KAFKA)).isEqualTo(KAFKA);
        assertThat(lines).last().asString().contains("retrying", "connection reset");
    }

    @Test
    void aRollbackReturnsToTheNamedImage() {
        Target kafka = Target.parse("kafka");
        present.addAll(List.of(KAFKA, "sunder/kafka:4.4.0"));
        FaultSupport rollback = ScenarioFile.parse("x", "{name: x, faults: [{at: 1s, upgrade: {nodes: 1, to: kafka}}]}")
                .faultSupport();
        ImageSettings settings = ImageSettings.of(Map.of("SUNDER_IMAGE_KAFKA", "sunder/kafka:4.4.0"));

        Images images =
                finder(name -> name).find(new ImageRequest(kafka, rollback, Optional.empty(), settings), lines::add);

        assertThat(images.nodes(kafka)).isEqualTo("sunder/kafka:4.4.0");
    }

    @ParameterizedTest
    @CsvSource({
        "mine, mine:latest",
        "localhost:5000/team/mine, localhost:5000/team/mine:latest",
        "localhost:5000/mine:7, localhost:5000/mine:7",
        "mine@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef,"
                + " mine@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
    })
    void pullsExactlyOneTag(String image, String pulled) {
        assertThat(finder(name -> name).require(image)).isEqualTo(pulled);
        assertThat(pulls).containsExactly(pulled);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | {"errorDetail":{"message":"toomanyrequests: slow down"},"error":"x"} | toomanyrequests: slow down
            200 | {"error":"no image found for architecture arm64"}                    | no image found for architecture
            404 | {"message":"manifest unknown"}                                       | manifest unknown
            200 | {"status":"Pulling"}                                                 | cannot be pulled
            200 | {"status":"Pulling"} <html>                                          | cannot be pulled
            """)
    void aFailedPullIsReportedWithItsReasonAndAdvice(int status, String body, String reason) {
        failures.put(KAFKA, new Reply(status, body));

        assertThatThrownBy(() -> find("kafka", Optional.empty(), Map.of()))
                .isInstanceOf(ClusterException.class)
                .hasMessageContainingAll(KAFKA + " is not present and cannot be pulled", reason, "--runtime process");
    }

    @Test
    void theEmbeddedEngineReplacesAToxiproxyThatCannotBePulledUnlessItWasRequested() {
        failures.put(Images.TOXIPROXY, new Reply(500, "{\"message\":\"denied\"}"));

        assertThat(find("kafka", Optional.empty(), Map.of()).toxiproxy()).isEmpty();
        assertThat(lines).last().asString().contains("the links use the embedded engine", "denied");
        assertThat(retries).isEmpty();
        assertThatThrownBy(() -> find("kafka", Optional.of(EngineKind.TOXIPROXY), Map.of()))
                .hasMessageContaining("denied");
    }

    @Test
    void theEmbeddedEngineNeedsOnlyKafkasImage() {
        Images images = find("kafka", Optional.of(EngineKind.EMBEDDED), Map.of("toxiproxy", "mirror/toxiproxy:2"));

        assertThat(images.describe()).isEqualTo("nodes " + KAFKA + ", links embedded engine in " + KAFKA);
        assertThat(pulls).containsExactly(KAFKA);
    }

    @Test
    void locallyBuiltImagesNeedNoRegistry() {
        present.add("sunder/kafka:4.4.0");

        assertThat(find("kafka", Optional.empty(), Map.of()).engine()).isEqualTo("sunder/kafka:4.4.0");
        assertThat(lines).last().asString().contains("the links use the embedded engine");
        assertThat(pulls).isEmpty();
    }

    @Test
    void eachBuildOfKafkaHasItsOwnImageAndGetsToxiproxy(@TempDir Path home) throws IOException {
        Path jar = Files.createDirectory(home.resolve("libs")).resolve("kafka_2.13-4.4.0.jar");
        Files.writeString(jar, "first build");
        String target = "kafka-home:" + home;
        String first = JvmTarget.parse(target).image().local();
        present.add(first);
        assertThat(find(target, Optional.empty(), Map.of("kafka", "mirror/kafka:4.4.0"))
                        .describe())
                .isEqualTo("nodes " + first + ", links " + Images.TOXIPROXY);
        assertThat(lines).anyMatch(line -> line.contains("mirror/kafka:4.4.0 is not used"));
        Files.writeString(jar, "second build");
        assertThat(JvmTarget.parse(target).image().local()).isNotEqualTo(first);
    }

    @Test
    void withoutPullingOnlyPresentImagesAreUsed() {
        ImageFinder finder = ImageFinder.withoutPulling(fake.daemon(0));
        ImageRequest request = ImageRequest.of(Target.parse("kafka"), ImageSettings.none());

        assertThatThrownBy(() -> finder.find(request, lines::add)).hasMessage("the image " + KAFKA + " is not present");
        present.add(KAFKA);
        assertThat(finder.find(request, lines::add).toxiproxy()).isEmpty();
        present.add(Images.TOXIPROXY);
        assertThat(finder.find(request, lines::add).toxiproxy()).contains(Images.TOXIPROXY);
        assertThat(pulls).isEmpty();
    }

    @Test
    void anEarlierImageOfASnapshotIsNotUsed() {
        present.add("sunder/kafka:4.5.0-SNAPSHOT");
        ImageRequest request = ImageRequest.of(Target.parse("kafka:4.5.0-SNAPSHOT"), ImageSettings.none());

        assertThatThrownBy(() -> ImageFinder.withoutPulling(fake.daemon(0)).find(request, lines::add))
                .hasMessage("the image sunder/kafka:4.5.0-SNAPSHOT must be built");
    }
}
