package io.sunder.extension.application.deployment;

import io.sunder.harness.cluster.ProgramEffect;
import io.sunder.harness.cluster.ProgramEffect.Kind;
import io.sunder.harness.cluster.Routes;
import io.sunder.harness.link.trace.InstanceRequests;
import io.sunder.harness.link.trace.InstanceRequests.Request;
import io.sunder.harness.link.trace.InstanceRequests.ToKafka;
import io.sunder.harness.link.trace.InstanceRequests.ToService;
import io.sunder.histories.history.InstanceNames;
import io.sunder.workloads.application.Application.Service;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.ApiKeys;

/** Names the effect of a request in the same way, whether a link or a simulation has seen it. */
record RequestEffects(ApplicationEnvironment environment, Optional<InstanceRequests> requests) {

    private static final Pattern HARMLESS_APIS = Pattern.compile(
            "OffsetFetch|Metadata|ApiVersions|FindCoordinator|OffsetForLeaderEpoch|\\w*(Heartbeat|Describe|List|Telemetry)\\w*");

    static ProgramEffect of(Request request) {
        if (request instanceof ToService toService) {
            return new ProgramEffect(Kind.REQUEST, "a request to " + toService.service());
        }
        ToKafka kafka = (ToKafka) request;
        String api = kafka.api().name;
        if (kafka.api() == ApiKeys.PRODUCE) {
            return new ProgramEffect(Kind.PRODUCE, api + " to " + String.join(", ", kafka.topics()));
        } else if (kafka.api() == ApiKeys.FETCH) {
            return new ProgramEffect(Kind.FETCH, api);
        } else if (HARMLESS_APIS.matcher(api).matches()) {
            return new ProgramEffect(Kind.HARMLESS, api);
        }
        return new ProgramEffect(kafka.traced() ? Kind.REQUEST : Kind.LOCAL, api);
    }

    /** Returns the effect of the bytes that a simulated program writes to a socket. */
    ProgramEffect ofWrite(String program, InetSocketAddress remote, byte[] data) {
        int instance = InstanceNames.number(program).orElse(ApplicationEnvironment.NO_INSTANCE);
        return environment.application().services().stream()
                .filter(service -> isAddressOf(service, remote, instance))
                .<Request>map(service -> new ToService(service.name()))
                .findFirst()
                .or(() -> kafkaRequest(data))
                .map(RequestEffects::of)
                .orElse(ProgramEffect.local("a write to a socket"));
    }

    private boolean isAddressOf(Service service, InetSocketAddress remote, int instance) {
        return remote.equals(environment.routes(instance).services().get(service.name()))
                || service.address().map(Routes::parse).filter(remote::equals).isPresent();
    }

    private Optional<ToKafka> kafkaRequest(byte[] data) {
        ByteBuffer frame = ByteBuffer.wrap(data);
        boolean isOneFrame = data.length > Long.BYTES && frame.getInt() == data.length - Integer.BYTES;
        return requests.filter(parser -> isOneFrame).flatMap(parser -> parser.parse(frame));
    }
}
