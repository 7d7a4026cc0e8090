package io.sunder.harness.link;

import io.sunder.harness.link.LinkEffect.LinkToxic;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A Toxiproxy server, which injects the faults on bytes. Sunder's engine sends the connections of each link through one
 * of its proxies. Thread-safe.
 */
public final class RealToxiproxy {
    /** The variable from which Toxiproxy reads the token of its API. Releases before 2.13 ignore it. */
    public static final String TOKEN_VARIABLE = "TOXIPROXY_AUTH_TOKEN";

    /** Removing a toxic can take several times five seconds if a receiver does not read. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final String address;
    private final String token;
    private final InetAddress host;
    private final String prefix;
    private final ApiClient client;

    /**
     * Describes a server.
     *
     * @param api the address of its API, as the harness reaches it
     * @param token the token of its API; empty for none
     * @param host its address, as the engines reach it
     * @param prefix precedes the names of the links, on a server that several runs may share
     */
    public RealToxiproxy(InetSocketAddress api, String token, InetAddress host, String prefix) {
        this.address = LinkMesh.format(api);
        this.token = token;
        this.host = host;
        this.prefix = prefix;
        this.client = new ApiClient(URI.create("http://" + address + "/"), token, TIMEOUT);
    }

    /** Returns a server on this machine. */
    static RealToxiproxy local(InetSocketAddress api, String token, String prefix) {
        return new RealToxiproxy(api, token, InetAddress.getLoopbackAddress(), prefix);
    }

    InetAddress host() {
        return host;
    }

    /** Returns the URL of the API. Its user is the token, so it grants control of the server. */
    URI url() {
        String user = URLEncoder.encode(token, StandardCharsets.UTF_8).replace("+", "%20");
        return URI.create("http://" + (user.isEmpty() ? "" : user + "@") + address + "/");
    }

    /** Throws {@link LinkException} unless the server responds, and accepts the token. */
    public void requireResponse() {
        try {
            ApiClient.ApiResponse response = client.send("GET", "version", "");
            if (response.statusCode() == HttpURLConnection.HTTP_UNAUTHORIZED) {
                throw new LinkException("the Toxiproxy at " + address + " requires a token; set " + TOKEN_VARIABLE
                        + " to the one with which it was started");
            } else if (!response.isSuccess()) {
                throw new IOException("its API has responded with the status " + response.statusCode());
            }
        } catch (IOException e) {
            throw new LinkException("no Toxiproxy responds at " + address, e);
        }
    }

    /** Creates a proxy, and routes the engine's proxy of the same name through it. */
    Hop join(String name, EngineApi engine) throws IOException {
        String anyPort = LinkMesh.format(new InetSocketAddress(host, 0));
        JsonNode created =
                call("POST", "proxies", Map.of("name", prefix + name, "listen", anyPort, "upstream", anyPort));
        Hop hop = new Hop("proxies/" + prefix + name);
        try {
            String returns = engine.takeDetour(name, created.path("listen").asString(""));
            call("POST", hop.path, Map.of("upstream", returns));
        } catch (IOException e) {
            hop.delete();
            throw e;
        }
        return hop;
    }

    JsonNode call(String method, String path, Map<String, ?> body) throws IOException {
        try {
            return JSON.readTree(client.require(method, path, body.isEmpty() ? "" : JSON.writeValueAsString(body)));
        } catch (IOException | JacksonException e) {
            throw new IOException("Toxiproxy failed: " + e.getMessage(), e);
        }
    }

    /** The proxy of one link. */
    final class Hop {
        private final String path;

        private Hop(String path) {
            this.path = path;
        }

        void add(String name, String stream, LinkToxic toxic) throws IOException {
            call("POST", path + "/toxics", toxic.json(name, stream));
        }

        boolean hasAll(Set<String> names) throws IOException {
            Set<String> missing = new HashSet<>(names);
            toxics().forEach(toxic -> missing.remove(toxic.path("name").asString("")));
            return missing.isEmpty();
        }

        private JsonNode toxics() throws IOException {
            return call("GET", path + "/toxics", Map.of());
        }

        /**
         * Removes the named toxics if they exist. Toxiproxy loses track of a half-closed connection if a toxic is
         * removed while a later one holds its bytes, and crashes when the next is added. So a toxic that is not the
         * last of its stream is only switched off, and is removed together with the later ones. No bytes pass a timeout
         * toxic, and only its removal closes the connections. The caller must not change the proxy's toxics
         * concurrently.
         */
        void remove(Set<String> names) throws IOException {
            JsonNode all = toxics();
            Set<String> followedStreams = new HashSet<>();
            for (int i = all.size() - 1; i >= 0; i--) {
                JsonNode toxic = all.path(i);
                String name = toxic.path("name").asString("");
                String stream = toxic.path("stream").asString("");
                boolean named = names.contains(name);
                boolean last = !followedStreams.contains(stream);
                boolean isTimeout = toxic.path("type").asString("").equals("timeout");
                if ((named && isTimeout)
                        || (last && (named || toxic.path("toxicity").asDouble(1) == 0))) {
                    call("DELETE", path + "/toxics/" + name, Map.of());
                } else {
                    followedStreams.add(stream);
                    if (named) {
                        call("POST", path + "/toxics/" + name, Map.of("toxicity", 0));
                    }
                }
            }
        }

        void setEnabled(boolean enabled) throws IOException {
            call("POST", path, Map.of("enabled", enabled));
        }

        void delete() throws IOException {
            call("DELETE", path, Map.of());
        }
    }
}
