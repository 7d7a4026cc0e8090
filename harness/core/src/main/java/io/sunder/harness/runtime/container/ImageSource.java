package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.PullResponseItem;
import com.github.dockerjava.api.model.ResponseItem;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.console.ClusterProgress;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.testcontainers.images.RemoteDockerImage;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.ImageNameSubstitutor;
import org.testcontainers.utility.TestcontainersConfiguration;

/**
 * Obtains images through Testcontainers, with the user's name substitution and credentials.
 *
 * @param progress receives a message for each pull; empty if nothing may be pulled
 * @param retries repeats the failed pull of a substituted name
 */
record ImageSource(
        DockerDaemon daemon,
        Optional<ClusterProgress> progress,
        UnaryOperator<DockerImageName> substitutor,
        Optional<Function<DockerImageName, String>> retries) {
    static ImageSource of(DockerDaemon daemon, Optional<ClusterProgress> progress) {
        return new ImageSource(
                daemon,
                progress,
                name -> ImageNameSubstitutor.instance().apply(name),
                Optional.of(name -> new RemoteDockerImage(name)
                        .withImageNameSubstitutor(ImageNameSubstitutor.noop())
                        .withImagePullPolicy(any -> true)
                        .get()));
    }

    ImageSource withoutRetries() {
        return new ImageSource(daemon, progress, substitutor, Optional.empty());
    }

    /** Returns the name under which the daemon has an image. One that was built locally has only its original name. */
    Optional<String> present(String image) {
        return Stream.of(substitute(image).asCanonicalNameString(), image)
                .distinct()
                .filter(daemon::hasImage)
                .findFirst();
    }

    /** See {@link ImageFinder#require}. The advice ends the message of a failed pull. */
    String require(String image, String advice) {
        return present(image).orElseGet(() -> pull(substitute(image), advice));
    }

    private DockerImageName substitute(String image) {
        try {
            return substitutor.apply(DockerImageName.parse(image));
        } catch (RuntimeException e) {
            throw new ClusterException(
                    "Testcontainers cannot resolve the image name '" + image + "': " + e.getMessage(), e);
        }
    }

    /** {@link RemoteDockerImage} retries for minutes and then discards the reason, so the first attempt is separate. */
    private String pull(DockerImageName name, String advice) {
        String image = name.asCanonicalNameString();
        String absent = "the image " + image + " is not present";
        ClusterProgress steps = progress.orElseThrow(() -> new ClusterException(absent));
        steps.step("pulling " + image);
        Optional<String> failure = attempt(
                image,
                () -> daemon.client()
                        .pullImageCmd(name.getUnversionedPart())
                        .withTag(name.getVersionPart())
                        .exec(new PullCallback())
                        .await());
        if (failure.isPresent() && retries.isPresent()) {
            steps.step("retrying for up to "
                    + TestcontainersConfiguration.getInstance().getImagePullTimeout() + " s to pull " + image + ": "
                    + failure.get());
            if (attempt(image, () -> retries.get().apply(name)).isEmpty()) {
                return image;
            }
        }
        if (failure.isPresent()) {
            throw new ClusterException(absent + " and cannot be pulled: " + failure.get() + advice);
        }
        return image;
    }

    /**
     * Returns the reason if the daemon lacks the image after a pull. The pull has its own thread, because
     * Testcontainers uses interrupts to signal a stalled download.
     */
    private Optional<String> attempt(String image, Callable<Object> pull) {
        FutureTask<Object> task = new FutureTask<>(pull);
        Thread.ofPlatform().daemon().name("sunder-pull").start(task);
        String reason = "the pull has stalled or ended early";
        try {
            task.get();
        } catch (ExecutionException e) {
            reason = Objects.requireNonNullElse(ExceptionUtils.getRootCause(e).getMessage(), reason);
        } catch (InterruptedException e) {
            throw ClusterException.interrupted("pulling " + image, e);
        }
        return daemon.hasImage(image) ? Optional.empty() : Optional.of(StringUtils.normalizeSpace(reason));
    }

    /**
     * Waits for a pull while the engine reports progress. The callback of Testcontainers takes a logger, which
     * {@code sunder-junit} relocates, and it loses an error that no status precedes, as Podman sends it.
     */
    private static final class PullCallback extends ResultCallback.Adapter<PullResponseItem> {
        private final Semaphore activity = new Semaphore(0);
        private volatile boolean ended;

        @Override
        public void onNext(PullResponseItem item) {
            activity.release();
            if (item.isErrorIndicated()) {
                onError(new ClusterException(Optional.ofNullable(item.getErrorDetail())
                        .map(ResponseItem.ErrorDetail::getMessage)
                        .orElseGet(() -> String.valueOf(item.getRawValues().get("error")))));
            }
        }

        @Override
        public void close() throws IOException {
            super.close();
            ended = true;
            activity.release();
        }

        Object await() throws InterruptedException {
            long pauseSeconds = TestcontainersConfiguration.getInstance().getImagePullPauseTimeout();
            boolean advancing = true;
            while (!ended && advancing) {
                advancing = activity.tryAcquire(pauseSeconds, TimeUnit.SECONDS);
            }
            return awaitCompletion(0, TimeUnit.SECONDS); // ends the request, and throws its error
        }
    }
}
