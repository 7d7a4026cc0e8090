package io.sunder.harness.target;

import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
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
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * How one node of a target file is started, with all placeholders filled in.
 *
 * @param files by name, in the node's folder
 * @param command for a local process
 * @param image what its container is made of, if the file names one
 * @param commandInImage the same command with the program's name in that image
 */
public record NodeRecipe(
        Map<String, String> files,
        List<String> command,
        Map<String, String> environment,
        Optional<String> image,
        List<String> commandInImage,
        Sign ready) {
    static final Set<String> KEYS = Set.of("ports", "files", "command", "env", "image", "ready");

    private static final int ANSWER_WITHIN_MS = 1000;

    /** What shows that a node is ready, besides that a broker answers. */
    @FunctionalInterface
    public interface Sign {
        /**
         * What is still missing, to follow the node's name; empty if nothing is.
         *
         * @param log what the node has printed in its present life
         */
        Optional<String> missing(Supplier<String> log);
    }

    /** Reads the part of a file that describes such a node. */
    static NodeRecipe read(Entries part, Placeholders placeholders, NodePlace place) {
        List<String> command =
                part.required("command").list().stream().map(placeholders::fill).toList();
        if (command.isEmpty()) {
            throw part.required("command").error("a program was expected");
        }
        Optional<Entries> image = part.find("image").map(value -> value.entriesOr("name", "program"));
        List<String> inImage = new ArrayList<>(command);
        image.flatMap(entries -> entries.find("program")).ifPresent(program -> inImage.set(0, program.text()));
        Map<String, String> files = filled(part.find("files"), placeholders);
        for (String name : files.keySet()) {
            if (!name.matches("\\.?\\w[\\w.-]*")
                    || Set.of("data", "hosts", "server.log").contains(name)) {
                throw part.required("files")
                        .key(name)
                        .error("a plain name other than data, hosts and server.log was expected");
            }
        }
        return new NodeRecipe(
                files,
                command,
                filled(part.find("env"), placeholders),
                image.map(entries -> placeholders.fill(entries.required("name"))),
                inImage,
                sign(part.find("ready"), placeholders, place));
    }

    private static Map<String, String> filled(Optional<YamlValue> mapping, Placeholders placeholders) {
        Map<String, String> filled = new TreeMap<>();
        mapping.ifPresent(all -> all.map().forEach((name, text) -> filled.put(name, placeholders.fill(text))));
        return filled;
    }

    private static Sign sign(Optional<YamlValue> told, Placeholders placeholders, NodePlace place) {
        if (told.isEmpty() && place.node().role() == Node.Role.SERVICE) {
            return log -> deaf(new InetSocketAddress(
                    place.address(), place.listeners().get(0).port()));
        }
        if (told.isEmpty() || (!told.get().isMap() && told.get().text().equals("kafka"))) {
            return log -> Optional.empty();
        }
        if (!told.get().isMap() || told.get().map().size() != 1) {
            throw told.get().error("kafka, {http: URL} or {log: TEXT} was expected");
        }
        Entries ready = told.get().entries("http", "log");
        if (ready.has("log")) {
            String text = placeholders.fill(ready.required("log"));
            return log -> log.get().contains(text) ? Optional.empty() : Optional.of("has not printed '" + text + "'");
        }
        String url = placeholders.fill(ready.required("http"));
        if (!url.matches("https?://[\\w.:/?=&-]+")) {
            throw ready.required("http").error("a URL such as http://${address}:${admin}/ready was expected");
        }
        return log -> unhealthy(URI.create(url));
    }

    private static Optional<String> deaf(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(address, ANSWER_WITHIN_MS);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("doesn't listen at " + BrokerEndpoint.plain(address) + ": " + e.getMessage());
        }
    }

    private static Optional<String> unhealthy(URI url) {
        try {
            HttpURLConnection http = (HttpURLConnection) url.toURL().openConnection(java.net.Proxy.NO_PROXY);
            http.setConnectTimeout(ANSWER_WITHIN_MS);
            http.setReadTimeout(ANSWER_WITHIN_MS);
            int status = http.getResponseCode();
            http.disconnect();
            return status / 100 == 2 ? Optional.empty() : Optional.of("answers " + url + " with status " + status);
        } catch (IOException e) {
            return Optional.of("doesn't answer " + url + ": " + e.getMessage());
        }
    }
}
