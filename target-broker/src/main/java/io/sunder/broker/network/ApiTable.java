package io.sunder.broker.network;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;

/** The APIs and versions that a server supports. No others are advertised or handled. */
public final class ApiTable {
    private final Map<ApiKeys, RequestHandler> handlers = new EnumMap<>(ApiKeys.class);

    /** Advertises the handlers plus ApiVersions. */
    public ApiTable(Map<ApiKeys, RequestHandler> supported) {
        handlers.putAll(supported);
        handlers.put(
                ApiKeys.API_VERSIONS,
                call -> CompletableFuture.completedFuture(
                        Optional.of(apiVersions((ApiVersionsRequest) call.request()))));
    }

    /** Returns the handler of an API version, if it is supported. */
    Optional<RequestHandler> handler(ApiKeys api, short version) {
        return Optional.ofNullable(handlers.get(api))
                .filter(handler -> version >= oldestVersion(api, handler) && version <= api.latestVersion());
    }

    private static short oldestVersion(ApiKeys api, RequestHandler handler) {
        return (short) Math.max(api.oldestVersion(), handler.oldestVersion());
    }

    /** Handles ApiVersions. As clients expect, an unsupported request version gets a version 0 response. */
    private AbstractResponse apiVersions(ApiVersionsRequest request) {
        ApiVersionsResponseData data = new ApiVersionsResponseData();
        if (!request.hasUnsupportedRequestVersion() && request.isValid()) {
            handlers.forEach((api, handler) -> data.apiKeys().add(version(api, handler)));
            return new ApiVersionsResponse(data);
        }
        Errors error = request.hasUnsupportedRequestVersion() ? Errors.UNSUPPORTED_VERSION : Errors.INVALID_REQUEST;
        data.setErrorCode(error.code())
                .apiKeys()
                .add(version(ApiKeys.API_VERSIONS, Objects.requireNonNull(handlers.get(ApiKeys.API_VERSIONS))));
        return new ApiVersionsResponse(data);
    }

    private static ApiVersion version(ApiKeys api, RequestHandler handler) {
        return new ApiVersion()
                .setApiKey(api.id)
                .setMinVersion(oldestVersion(api, handler))
                .setMaxVersion(api.latestVersion());
    }
}
