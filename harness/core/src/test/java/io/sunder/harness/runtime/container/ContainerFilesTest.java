package io.sunder.harness.runtime.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainerFilesTest {
    @Test
    void linksKeepTheirContentAndNeverLeadOutOfTheCopy(@TempDir Path copy) throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(archive)) {
            addLink(tar, "data/relative", TarConstants.LF_SYMLINK, "seen");
            TarArchiveEntry file = new TarArchiveEntry("data/seen");
            file.setSize(1);
            tar.putArchiveEntry(file);
            tar.write('7');
            tar.closeArchiveEntry();
            addLink(tar, "data/hard", TarConstants.LF_LINK, "data/seen");
            addLink(tar, "data/absolute", TarConstants.LF_SYMLINK, "/data/seen");
            addLink(tar, "data/outside", TarConstants.LF_SYMLINK, "../etc/passwd");
        }

        String body = archive.toString(StandardCharsets.UTF_8);
        try (FakeDaemon fake = new FakeDaemon(request -> new FakeDaemon.Reply(200, body))) {
            new ContainerFiles(fake.daemon(0), "program").fetch("/data", copy);
        }

        assertThat(copy.toFile().list())
                .containsExactlyInAnyOrder("seen", "relative", "hard", "absolute")
                .allSatisfy(name -> assertThat(copy.resolve(name)).hasContent("7"));
    }

    private static void addLink(TarArchiveOutputStream tar, String name, byte type, String target) throws IOException {
        TarArchiveEntry link = new TarArchiveEntry(name, type);
        link.setLinkName(target);
        tar.putArchiveEntry(link);
        tar.closeArchiveEntry();
    }
}
