package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.PullImageCmd;
import com.github.dockerjava.api.model.PullResponseItem;
import com.github.dockerjava.api.model.ResponseItem;
import io.sunder.harness.io.files.ClusterException;
import io.sunder.harness.io.files.ClusterProgress;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * One pull of one image, with progress messages. The client library's own callback is not used, because it judges
 * success by the wording of Docker's last message, and fails on Podman's errors.
 */
final class ImagePull extends ResultCallback.Adapter<PullResponseItem> {
    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final int BYTES_PER_MB = 1_000_000;

    private final String image;
    private final ClusterProgress progress;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Map<String, Long> sizeByLayer = new HashMap<>();
    private final Map<String, Long> downloadedByLayer = new HashMap<>();
    private String lastLine = "";
    private volatile Optional<String> error = Optional.empty();

    private ImagePull(String image, ClusterProgress progress) {
        this.image = image;
        this.progress = progress;
    }

    /** Pulls an image, and returns the reason if that fails. */
    static Optional<String> attempt(DockerDaemon daemon, String image, ClusterProgress progress) {
        progress.step("pulling " + image);
        PullImageCmd command = daemon.client().pullImageCmd(image);
        // Without a tag or digest, the daemon would pull all tags. A colon before the last slash is a registry's port.
        if (image.indexOf(':', image.lastIndexOf('/') + 1) < 0) {
            command.withTag("latest");
        }
        try (ImagePull pull = command.exec(new ImagePull(image, progress))) {
            if (!pull.ended.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                return Optional.of("the pull did not end within " + TIMEOUT.toMinutes() + " minutes");
            }
            return pull.error.or(
                    () -> daemon.hasImage(image) ? Optional.empty() : Optional.of("the pull did not produce an image"));
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            throw ClusterException.interrupted("pulling " + image, e);
        }
    }

    @Override
    public void onNext(PullResponseItem item) {
        if (item.isErrorIndicated()) {
            fail(Optional.ofNullable(item.getErrorDetail())
                    .map(ResponseItem.ErrorDetail::getMessage)
                    .orElseGet(() -> String.valueOf(item.getRawValues().get("error"))));
            return;
        }
        String layer = Objects.requireNonNullElse(item.getId(), "");
        ResponseItem.ProgressDetail detail = item.getProgressDetail();
        if (detail != null && detail.getCurrent() != null && detail.getTotal() != null) {
            // Extracting a layer reports the same size again, and starts from zero.
            sizeByLayer.merge(layer, detail.getTotal(), Math::max);
            downloadedByLayer.merge(layer, detail.getCurrent(), Math::max);
            String line =
                    "pulling " + image + ": " + megabytes(downloadedByLayer) + " of " + megabytes(sizeByLayer) + " MB";
            if (!line.equals(lastLine)) {
                lastLine = line;
                progress.step(line);
            }
        }
    }

    private static long megabytes(Map<String, Long> bytesByLayer) {
        return bytesByLayer.values().stream().mapToLong(Long::longValue).sum() / BYTES_PER_MB;
    }

    @Override
    public void onError(Throwable failure) {
        fail(Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
        ended.countDown();
    }

    @Override
    public void onComplete() {
        ended.countDown();
    }

    private void fail(String message) {
        error = error.or(() -> Optional.of(message.strip().replaceAll("\\s*\n\\s*", " ")));
    }
}
