package io.sunder.harness.broker.metadata;

import io.sunder.workloads.client.BrokerConnection;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.requests.AlterClientQuotasRequest;
import org.apache.kafka.common.requests.DescribeClientQuotasRequest;
import org.apache.kafka.common.requests.DescribeClientQuotasResponse;
import org.jspecify.annotations.Nullable;

/**
 * A set of numbers in the cluster's metadata. Each is stored as the quota of a client id that no client has. Quotas
 * have arbitrary names and create no files, and a broker returns all of them from one version of its metadata.
 *
 * @param prefix the start of the client ids, which distinguishes the runs on one cluster
 */
public record MetadataKeys(String prefix) {
    private static final String QUOTA = "controller_mutation_rate";
    private static final double UNLIMITED = 1e9;

    AlterClientQuotasRequest.Builder write(List<Integer> created, List<Integer> deleted) {
        return new AlterClientQuotasRequest.Builder(
                Stream.concat(
                                created.stream().map(key -> change(key, UNLIMITED)),
                                deleted.stream().map(key -> change(key, null)))
                        .toList(),
                false);
    }

    private ClientQuotaAlteration change(int key, @Nullable Double value) {
        return new ClientQuotaAlteration(
                new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, prefix + key)),
                List.of(new ClientQuotaAlteration.Op(QUOTA, value)));
    }

    /** Returns the keys in the metadata of a broker, in ascending order. */
    public List<Integer> read(BrokerConnection broker) throws IOException {
        var response = broker.send(
                        new DescribeClientQuotasRequest.Builder(ClientQuotaFilter.all()),
                        DescribeClientQuotasResponse.class)
                .data();
        if (response.errorCode() != Errors.NONE.code()) {
            throw new IOException("the quotas cannot be described: " + Errors.forCode(response.errorCode()));
        }
        return response.entries().stream()
                .flatMap(entry -> entry.entity().stream())
                .map(entity -> String.valueOf(entity.entityName()))
                .filter(name -> name.startsWith(prefix))
                .map(name -> Integer.valueOf(name.substring(prefix.length())))
                .sorted()
                .toList();
    }
}
