package io.sunder.harness.runtime.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.util.ZstdVersion;
import io.sunder.histories.RequiresLinux;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JavaRuntimeTest {
    @Test
    void readsWhatTheLoaderFoundAndTheLoaderItself() {
        List<String> lines = List.of(
                "\tlinux-vdso.so.1 (0x00007ffd)",
                "\tlibz.so.1 => /lib/x86_64-linux-gnu/libz.so.1 (0x00007f1c)",
                "\tlibmissing.so => not found",
                "\t/lib64/ld-linux-x86-64.so.2 (0x00007f1d)",
                "\tstatically linked");
        assertEquals(
                Set.of(Path.of("/lib/x86_64-linux-gnu/libz.so.1"), Path.of("/lib64/ld-linux-x86-64.so.2")),
                JavaRuntime.parseLdd(lines));
    }

    @Test
    void aLibraryThatOnlyTheLoadersCacheFindsMovesNextToTheCLibrary() {
        Path libc = Path.of("/lib/x86_64-linux-gnu/libc.so.6");
        Path loader = Path.of("/lib64/ld-linux-x86-64.so.2");
        Path newer = Path.of("/usr/local/lib64/libstdc++.so.6");
        Path older = libc.resolveSibling("libstdc++.so.6");

        assertEquals(
                Map.of(libc, libc, loader, loader, older, newer),
                JavaRuntime.locations(List.of(libc, loader, newer, older)));
    }

    @Test
    @RequiresLinux("the image is built from the host's own libraries")
    void hasTheLibrariesThatZstdNeeds(@TempDir Path directory) throws IOException {
        Path zstd = directory.resolve("libzstd-jni.so");
        String resource = "/linux/" + System.getProperty("os.arch") + "/libzstd-jni-" + ZstdVersion.VERSION + ".so";
        try (InputStream in = Zstd.class.getResourceAsStream(resource)) {
            Files.copy(in, zstd);
        }
        Set<Path> inImage = JavaRuntime.librariesOf(List.of(Path.of("/bin/sh")));
        inImage.addAll(JavaRuntime.dynamicallyLoaded(inImage));

        Set<Path> needed = JavaRuntime.librariesOf(List.of(zstd));
        assertNotEquals(Set.of(), needed);
        needed.removeAll(inImage);
        assertEquals(Set.of(), needed);
    }
}
