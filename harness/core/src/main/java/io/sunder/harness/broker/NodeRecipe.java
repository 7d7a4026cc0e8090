package io.sunder.harness.broker;

import io.sunder.harness.io.yaml.ParseErrors;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The instructions for starting one node of a target file, with all placeholders substituted.
 *
 * @param files the contents of files in the node's directory, by name
 * @param command the command for a local process
 * @param image the container image, if the target file names one
 * @param commandInImage the command for a container
 */
public record NodeRecipe(
        Map<String, String> files,
        List<String> command,
        Map<String, String> environment,
        Optional<String> image,
        List<String> commandInImage,
        ReadyCondition ready) {
    private static final int PROBE_TIMEOUT_MS = 1000;

    /** A readiness condition, checked in addition to a broker's response to Metadata. */
    @FunctionalInterface
    public interface ReadyCondition {
        /** Describes the unmet condition as a phrase that follows the node's name; empty if the node is ready. */
        Optional<String> unmet(NodeView node);

        /** Returns the port to which the harness must be able to connect. */
        default OptionalInt port() {
            return OptionalInt.empty();
        }
    }

    /** A running node, as the harness sees it. The defaults describe a node on this machine. */
    @FunctionalInterface
    public interface NodeView {
        /** Returns the output of the node's current incarnation. */
        String log();

        /** Returns the address at which the harness reaches the {@link ReadyCondition#port} of the node. */
        default InetSocketAddress reach(InetSocketAddress address) {
            return address;
        }

        default boolean isListening(InetSocketAddress address) {
            try (Socket socket = new Socket()) {
                socket.connect(address, PROBE_TIMEOUT_MS);
                return true;
            } catch (IOException e) {
                return false;
            }
        }
    }

    /** Reads the section of a target file that describes the node. */
    static NodeRecipe read(Entries section, Placeholders placeholders, NodeLayout layout) {
        ParseErrors errors = new ParseErrors();
        Function<YamlValue, String> fill =
                template -> errors.read(() -> placeholders.fill(template)).orElse("");
        Optional<List<String>> command = errors.read(
                () -> section.required("command").list().stream().map(fill).toList());
        Optional<Map<String, String>> files = errors.read(() -> filled(section.find("files"), fill));
        Optional<Map<String, String>> environment = errors.read(() -> filled(section.find("env"), fill));
        Optional<Entries> image = errors.read(() -> section.find("image"))
                .flatMap(Function.identity())
                .map(TargetFileSyntax.IMAGE::entries);
        Optional<String> imageName = image.map(entries -> fill.apply(entries.required("name")));
        Optional<ReadyCondition> ready = errors.read(() -> readyCondition(section.find("ready"), placeholders, layout));
        errors.throwAny();
        List<String> inImage = new ArrayList<>(command.orElseThrow());
        image.flatMap(entries -> entries.find("program")).ifPresent(program -> inImage.set(0, program.text()));
        return new NodeRecipe(
                files.orElseThrow(),
                command.orElseThrow(),
                environment.orElseThrow(),
                imageName,
                inImage,
                ready.orElseThrow());
    }

    private static Map<String, String> filled(Optional<YamlValue> mapping, Function<YamlValue, String> fill) {
        Map<String, String> filled = new TreeMap<>();
        mapping.ifPresent(all -> all.map().forEach((name, text) -> filled.put(name, fill.apply(text))));
        return filled;
    }

    private static ReadyCondition readyCondition(
            Optional<YamlValue> setting, Placeholders placeholders, NodeLayout layout) {
        if (setting.isEmpty() && layout.node().role() == Node.Role.SERVICE) {
            InetSocketAddress address = new InetSocketAddress(
                    layout.address(), layout.listeners().get(0).port());
            return node -> node.isListening(address)
                    ? Optional.empty()
                    : Optional.of("is not listening at " + BrokerEndpoint.plain(address));
        }
        if (setting.isEmpty() || !setting.get().isMap()) {
            return node -> Optional.empty();
        }
        Entries ready = TargetFileSyntax.READY.entries(setting.get());
        if (ready.has("log")) {
            String text = placeholders.fill(ready.required("log"));
            return node -> node.log().contains(text) ? Optional.empty() : Optional.of("has not printed '" + text + "'");
        }
        String url = placeholders.fill(ready.required("http"));
        if (!url.matches("https?://[\\w.:/?=&-]+")) {
            throw ready.required("http").error("a URL such as http://${address}:${admin}/ready was expected");
        }
        return new HttpCondition(URI.create(url));
    }

    private record HttpCondition(URI url) implements ReadyCondition {
        @Override
        public OptionalInt port() {
            int standard = url.getScheme().equals("https") ? 443 : 80;
            return OptionalInt.of(url.getPort() < 0 ? standard : url.getPort());
        }

        @Override
        public Optional<String> unmet(NodeView node) {
            InetSocketAddress address =
                    node.reach(InetSocketAddress.createUnresolved(url.getHost(), port().getAsInt()));
            String authority = "//" + address.getHostString() + ":" + address.getPort();
            return checkHttp(URI.create(url.toString().replaceFirst("//[^/?]*", authority)));
        }
    }

    private static Optional<String> checkHttp(URI url) {
        try {
            HttpURLConnection http = (HttpURLConnection) url.toURL().openConnection(java.net.Proxy.NO_PROXY);
            http.setConnectTimeout(PROBE_TIMEOUT_MS);
            http.setReadTimeout(PROBE_TIMEOUT_MS);
            int status = http.getResponseCode();
            http.disconnect();
            return status / 100 == 2 ? Optional.empty() : Optional.of("responds to " + url + " with status " + status);
        } catch (IOException e) {
            return Optional.of("does not respond to " + url + ": " + e.getMessage());
        }
    }
}
