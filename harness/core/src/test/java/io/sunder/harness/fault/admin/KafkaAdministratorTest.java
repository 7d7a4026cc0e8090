package io.sunder.harness.fault.admin;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.fault.AdminException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeFeaturesResult;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.junit.jupiter.api.Test;

class KafkaAdministratorTest {
    @Test
    void reportsThatAClusterHasNoMetadataVersionToRaise() throws ReflectiveOperationException {
        KafkaAdministrator administrator = new KafkaAdministrator(adminWithoutFeatures(), List.of(1), () -> 0);

        assertThatThrownBy(administrator::finalizeLatest)
                .isInstanceOf(AdminException.class)
                .hasMessage("the cluster does not report the feature metadata.version");
    }

    private static Admin adminWithoutFeatures() throws ReflectiveOperationException {
        var constructor = FeatureMetadata.class.getDeclaredConstructor(Map.class, Optional.class, Map.class);
        constructor.setAccessible(true);
        FeatureMetadata none = constructor.newInstance(Map.of(), Optional.empty(), Map.of());
        DescribeFeaturesResult result = new DescribeFeaturesResult(KafkaFuture.completedFuture(none)) {};
        return (Admin) Proxy.newProxyInstance(
                Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, (proxy, method, arguments) -> result);
    }
}
