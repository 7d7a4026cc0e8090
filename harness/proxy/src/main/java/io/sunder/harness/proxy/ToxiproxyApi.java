package io.sunder.harness.proxy;

import io.sunder.harness.proxy.ApiEndpoint.Request;
import io.sunder.harness.proxy.ApiEndpoint.Response;
import io.sunder.harness.proxy.Engine.ProxySpec;
import io.sunder.harness.proxy.flow.ApiException;
import io.sunder.harness.proxy.flow.FrameRule;
import io.sunder.harness.proxy.flow.Stream;
import io.sunder.harness.proxy.flow.Toxic;
import io.sunder.harness.proxy.flow.ToxicMeter;
import io.sunder.harness.proxy.frame.FrameCapture;
import io.sunder.harness.proxy.toxic.ToxicTypes;
import java.math.BigDecimal;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Implements Toxiproxy's HTTP API. Runs on the control thread. */
final class ToxiproxyApi {
    /** The implemented Toxiproxy version, with a suffix that identifies this engine. */
    private static final String VERSION = "2.13.0+sunder";

    private static final String METRICS = "text/plain; version=0.0.4; charset=utf-8; escaping=underscores";

    /** All paths. A star stands for the name of a proxy or toxic. */
    private static final Set<String> PATHS = Set.of(
            "version",
            "metrics",
            "capture",
            "wires",
            "reset",
            "populate",
            "proxies",
            "proxies/*",
            "proxies/*/detour",
            "proxies/*/toxics",
            "proxies/*/toxics/*");

    private final Engine engine;

    /** The immutable fields of a toxic in a request. */
    private record ToxicSpec(String name, String type, String stream) {}

    /** The only mutable field of a toxic apart from its attributes. */
    private record Toxicity(float toxicity) {}

    /** The JSON form of a toxic, with the fields in this order. */
    private record ToxicJson(
            Toxic.Attributes attributes, String name, String type, String stream, BigDecimal toxicity) {
        static ToxicJson of(Toxic toxic) {
            // Write 1 and 0.25, not 1.0.
            BigDecimal toxicity = new BigDecimal(Float.toString(toxic.toxicity())).stripTrailingZeros();
            return new ToxicJson(
                    toxic.attributes(),
                    toxic.name(),
                    toxic.type(),
                    toxic.stream(),
                    toxicity.setScale(Math.max(0, toxicity.scale())));
        }
    }

    /** The JSON form of a proxy, with the fields in this order. */
    private record ProxyJson(String name, String listen, String upstream, boolean enabled, List<ToxicJson> toxics) {
        static ProxyJson of(Proxy proxy) {
            return new ProxyJson(
                    proxy.name(), proxy.listen(), proxy.upstream(), proxy.isEnabled(), toJson(proxy.toxics()));
        }
    }

    ToxiproxyApi(Engine engine) {
        this.engine = engine;
    }

    /** Returns the response to a request that the guard rejects. */
    static Response forbidden() {
        return Response.error(
                403,
                "refused; every path must start with the address in the run's links.url, and requests from web pages are rejected");
    }

    Response handle(Request request) {
        List<String> path = Arrays.stream(request.path().split("/", -1))
                .skip(1)
                .map(part -> URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8))
                .toList();
        String shape = IntStream.range(0, path.size())
                .mapToObj(i -> i % 2 == 0 || path.get(i).isEmpty() ? path.get(i) : "*")
                .collect(Collectors.joining("/"));
        if (!PATHS.contains(shape)) {
            return Response.plain(404, "404 page not found");
        }
        if (request.userAgent().startsWith("Mozilla/")) {
            // A web page must not control the engine through a visitor's browser.
            return Response.plain(403, "User agent not allowed");
        }
        try {
            return dispatch(request.method() + " " + shape, path, request.body());
        } catch (ApiException e) {
            return Response.error(e.status(), String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            // Respond with the error instead of leaving the client waiting.
            return Response.error(500, "internal error: " + e);
        }
    }

    private Response dispatch(String call, List<String> path, String body) throws ApiException {
        String proxy = path.size() > 1 ? path.get(1) : "";
        String toxic = path.size() > 3 ? path.get(3) : "";
        return switch (call) {
            case "GET version" ->
                new Response(200, "application/json;charset=utf-8", "{\"version\": \"" + VERSION + "\"}\n");
            case "GET proxies" -> proxies();
            case "POST proxies" -> Response.json(201, ProxyJson.of(engine.add(parseProxy(ApiJson.read(body), ""))));
            case "GET proxies/*" -> Response.json(200, ProxyJson.of(engine.proxy(proxy)));
            case "POST proxies/*", "PATCH proxies/*" -> updateProxy(engine.proxy(proxy), body);
            case "DELETE proxies/*" -> deleteProxy(proxy);
            case "POST proxies/*/detour" ->
                Response.json(
                        200,
                        engine.proxy(proxy)
                                .takeDetour(ApiJson.read(body).asString(""))
                                .toString());
            case "GET proxies/*/toxics" ->
                Response.json(200, toJson(engine.proxy(proxy).toxics()));
            case "POST proxies/*/toxics" -> createToxic(engine.proxy(proxy), body);
            case "GET proxies/*/toxics/*" ->
                Response.json(200, ToxicJson.of(engine.proxy(proxy).toxic(toxic)));
            case "POST proxies/*/toxics/*", "PATCH proxies/*/toxics/*" -> updateToxic(engine.proxy(proxy), toxic, body);
            case "DELETE proxies/*/toxics/*" -> deleteToxic(engine.proxy(proxy), toxic);
            case "POST capture" -> startCapture(body);
            case "GET capture" ->
                new Response(200, "application/json", engine.capture().drain().toJson());
            case "POST wires" -> exchangeBandwidth(body);
            case "POST reset" -> reset();
            case "POST populate" -> populate(body);
            default ->
                call.endsWith(" metrics")
                        ? new Response(200, METRICS, engine.metrics().toPrometheusText())
                        : Response.empty(405);
        };
    }

    private static List<ToxicJson> toJson(List<Toxic> toxics) {
        return toxics.stream().map(ToxicJson::of).toList();
    }

    private Response proxies() {
        Map<String, ProxyJson> byName = new TreeMap<>();
        engine.proxies().forEach(proxy -> byName.put(proxy.name(), ProxyJson.of(proxy)));
        return Response.json(200, byName);
    }

    /** Parses a proxy definition. {@code where} identifies the proxy in the message about a missing field. */
    private static ProxySpec parseProxy(JsonNode body, String where) throws ApiException {
        ProxySpec spec = ApiJson.merge(new ProxySpec("", "", "", true), body, "");
        if (spec.name().isEmpty() || spec.upstream().isEmpty()) {
            String missing = spec.name().isEmpty() ? "name" : "upstream";
            throw new ApiException(400, "missing required field: " + missing + where);
        }
        return spec;
    }

    private static Response updateProxy(Proxy proxy, String body) throws ApiException {
        ProxySpec before = new ProxySpec(proxy.name(), proxy.listen(), proxy.upstream(), proxy.isEnabled());
        ProxySpec after = ApiJson.merge(before, ApiJson.read(body), "");
        proxy.update(after.listen(), after.upstream(), after.enabled());
        return Response.json(200, ProxyJson.of(proxy));
    }

    private Response startCapture(String body) throws ApiException {
        engine.capture()
                .start(
                        ApiJson.merge(FrameCapture.Selection.NOTHING, ApiJson.read(body), ""),
                        FrameCapture.Context.REMOTE);
        return Response.empty(204);
    }

    private Response exchangeBandwidth(String body) throws ApiException {
        Map<String, Long> used = new TreeMap<>();
        ApiJson.read(body).forEachEntry((wire, nanos) -> used.put(wire, nanos.asLong(0)));
        return Response.json(
                200, engine.wires().exchange(used, engine.loops().ticker().nanoTime()));
    }

    private Response deleteProxy(String name) throws ApiException {
        engine.remove(name);
        return Response.empty(204);
    }

    /** Enables every proxy and removes all toxics. Stops at the first proxy that cannot be enabled. */
    private Response reset() throws ApiException {
        for (Proxy proxy : engine.proxies()) {
            proxy.reset();
        }
        return Response.empty(204);
    }

    /** Creates or replaces several proxies. After a failure, the response still lists those that succeeded. */
    private Response populate(String body) {
        List<ProxyJson> created = new ArrayList<>();
        Map<String, @Nullable Object> result = new LinkedHashMap<>();
        int status = 201;
        try {
            for (ProxySpec spec : parseProxies(ApiJson.read(body))) {
                created.add(ProxyJson.of(engine.addOrReplace(spec)));
            }
        } catch (ApiException e) {
            result.put("error", e.getMessage());
            result.put("status", e.status());
            status = e.status();
        }
        result.put("proxies", created.isEmpty() ? null : created);
        return Response.json(status, result);
    }

    private static List<ProxySpec> parseProxies(JsonNode body) throws ApiException {
        if (!body.isArray() && !body.isNull()) {
            throw ApiException.badBody("expected a list of proxies, not " + ApiJson.describe(body));
        }
        List<ProxySpec> all = new ArrayList<>();
        for (JsonNode each : body) {
            all.add(parseProxy(each, " at proxy " + (all.size() + 1)));
        }
        return all;
    }

    private static Response createToxic(Proxy proxy, String requestBody) throws ApiException {
        JsonNode body = ApiJson.read(requestBody);
        ToxicSpec spec = ApiJson.merge(new ToxicSpec("", "", "downstream"), body, "");
        if (Stream.parse(spec.stream()).isEmpty()) {
            throw new ApiException(400, "stream was invalid, can be either upstream or downstream");
        }
        Toxic.Attributes defaults = ToxicTypes.DEFAULTS.get(spec.type());
        if (defaults == null) {
            throw new ApiException(400, "invalid toxic type");
        }
        String name = spec.name().isEmpty() ? spec.type() + "_" + spec.stream() : spec.name();
        Toxic toxic =
                new Toxic(proxy.nextToxicId(), 0, name, spec.type(), spec.stream(), 1, defaults, new ToxicMeter());
        Toxic created = changed(toxic, body);
        proxy.add(created);
        return Response.json(200, ToxicJson.of(created));
    }

    private static Response updateToxic(Proxy proxy, String name, String requestBody) throws ApiException {
        Toxic toxic = proxy.toxic(name);
        Toxic changed = changed(toxic, ApiJson.read(requestBody));
        proxy.replace(changed);
        return Response.json(200, ToxicJson.of(changed));
    }

    /** Returns the toxic updated with the toxicity and attributes in the body. */
    private static Toxic changed(Toxic toxic, JsonNode body) throws ApiException {
        float toxicity = ApiJson.merge(new Toxicity(toxic.toxicity()), body, "").toxicity();
        Toxic changed = toxic.changed(
                toxicity, ApiJson.merge(toxic.attributes(), ApiJson.field(body, "attributes"), "attributes."));
        if (changed.actsOnFrames()) {
            try {
                FrameRule.of(changed);
            } catch (IllegalArgumentException e) {
                throw ApiException.badBody("attributes: " + e.getMessage());
            }
        }
        return changed;
    }

    private static Response deleteToxic(Proxy proxy, String name) throws ApiException {
        proxy.remove(proxy.toxic(name));
        return Response.empty(204);
    }
}
