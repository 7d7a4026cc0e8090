package io.sunder.harness.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.runtime.container.FakeDaemon;
import io.sunder.harness.runtime.container.FakeDaemon.Reply;
import io.sunder.harness.runtime.container.Images;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoctorImagesTest {
    private static final String KAFKA = "apache/kafka:4.4.0";

    private final List<String> requests = new CopyOnWriteArrayList<>();

    @Test
    void namesEachMissingImageOnceAndPullsNone() throws IOException {
        assertThat(doctor(Set.of()))
                .containsOnlyOnce(KAFKA + " is not present")
                .containsOnlyOnce(Images.TOXIPROXY + " is not present");
        assertThat(doctor(Set.of(KAFKA, Images.LOCAL_TOXIPROXY)))
                .contains("broker image", Images.LOCAL_TOXIPROXY)
                .doesNotContain("not present");
        assertThat(requests).noneMatch(request -> request.contains("/images/create?"));
    }

    @ParameterizedTest
    @CsvSource({"2, OPTIONAL", "4, OK"})
    void checksTheMemoryOfTheEngine(long gib, DoctorCheck.Grade grade) throws IOException {
        try (FakeDaemon fake = new FakeDaemon(request -> new Reply(200, "{\"MemTotal\":" + (gib << 30) + "}"))) {
            assertThat(DoctorCheck.engineMemory(fake.daemon(0)).grade()).isEqualTo(grade);
        }
    }

    private String doctor(Set<String> images) throws IOException {
        try (FakeDaemon fake = new FakeDaemon(request -> reply(request, images))) {
            return DoctorCheck.images(fake.daemon(0), ImageSettings.none()).toString();
        }
    }

    private Reply reply(String request, Set<String> images) {
        requests.add(request);
        boolean found = images.contains(request.replaceFirst(".*/images/(.*)/json", "$1"));
        return found ? new Reply(200, "{}") : new Reply(404, "{\"message\":\"no such image\"}");
    }
}
