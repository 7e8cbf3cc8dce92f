package dev.millrace.broker.metadata.quorum.kraft;

import dev.millrace.broker.metadata.image.BrokerImage;
import dev.millrace.broker.metadata.image.ClusterFeatures;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.ImageBuilder;
import dev.millrace.broker.metadata.image.ImageChange;
import dev.millrace.broker.metadata.image.MetadataEvent;
import dev.millrace.broker.metadata.image.PartitionImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.security.scram.internals.ScramCredentialUtils;
import org.apache.kafka.image.ClientQuotaImage;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.metadata.ScramCredentialData;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.apache.kafka.server.common.KRaftVersion;

/** Applies the difference between two of Kafka's images to ours. Kafka shares the unchanged parts between images, so most comparisons are by identity. */
@SuppressWarnings("ReferenceEquality")
final class ImageConversion {
    private final MetadataImage before;
    private final MetadataImage after;
    private final ClusterImage base;
    private final ImageBuilder next;

    /** @param base our form of {@code before} */
    ImageConversion(MetadataImage before, MetadataImage after, ClusterImage base) {
        this.before = before;
        this.after = after;
        this.base = base;
        this.next = new ImageBuilder(base);
    }

    ImageChange build(KRaftVersion kraftVersion) {
        diff(before.cluster().brokers(), after.cluster().brokers(), this::convertBroker);
        diff(before.topics().topicsById(), after.topics().topicsById(), this::convertTopic);
        if (before.configs() != after.configs()) {
            diff(
                    before.configs().resourceData(),
                    after.configs().resourceData(),
                    (resource, configs) -> convertConfigs(resource, base.configs(resource)));
        }
        diff(before.clientQuotas().entities(), after.clientQuotas().entities(), this::convertQuotas);
        diff(before.scram().mechanisms(), after.scram().mechanisms(), this::convertCredentials);
        diff(before.acls().acls(), after.acls().acls(), this::convertAcl);
        Map<String, Short> levels = new HashMap<>(after.features().finalizedVersions());
        after.features()
                .metadataVersion()
                .ifPresent(version -> levels.put(ClusterFeatures.METADATA_VERSION, version.featureLevel()));
        levels.put(ClusterFeatures.KRAFT_VERSION, kraftVersion.featureLevel());
        diff(
                base.features(),
                levels,
                (name, level) -> next.apply(new MetadataEvent.FeatureLevelChanged(name, level.orElse((short) 0))));
        return next.build(after.offset());
    }

    /** Passes on the keys that were removed, then those that were added or changed. */
    private static <K, V> void diff(Map<K, V> old, Map<K, V> now, BiConsumer<K, Optional<V>> onChange) {
        if (old == now) {
            return;
        }
        old.keySet().stream()
                .filter(key -> !now.containsKey(key))
                .forEach(key -> onChange.accept(key, Optional.empty()));
        now.forEach((key, value) -> {
            if (!Objects.equals(old.get(key), value)) {
                onChange.accept(key, Optional.of(value));
            }
        });
    }

    private void convertBroker(int id, Optional<BrokerRegistration> registration) {
        registration.ifPresentOrElse(
                broker -> next.apply(new MetadataEvent.BrokerRegistered(broker(broker))), () -> next.removeBroker(id));
    }

    private static BrokerImage broker(BrokerRegistration broker) {
        List<BrokerImage.Endpoint> endpoints = broker.listeners().values().stream()
                .map(endpoint -> new BrokerImage.Endpoint(endpoint.listener(), endpoint.host(), endpoint.port()))
                .toList();
        BrokerImage.State unfenced =
                broker.inControlledShutdown() ? BrokerImage.State.SHUTTING_DOWN : BrokerImage.State.ACTIVE;
        return new BrokerImage(
                broker.id(),
                broker.epoch(),
                broker.incarnationId(),
                broker.rack().orElse(null),
                endpoints,
                broker.fenced() ? BrokerImage.State.FENCED : unfenced,
                broker.directories());
    }

    private void convertTopic(Uuid id, Optional<org.apache.kafka.image.TopicImage> found) {
        if (found.isEmpty()) {
            next.apply(new MetadataEvent.TopicDeleted(id));
            return;
        }
        if (base.topic(id) == null) {
            next.apply(new MetadataEvent.TopicCreated(found.get().name(), id));
            convertConfigs(
                    new ConfigResource(ConfigResource.Type.TOPIC, found.get().name()), Map.of());
        }
        new TreeMap<>(found.get().partitions()).forEach((number, partition) -> {
            PartitionRegistration old = before.topics().getPartition(id, number);
            if (old == null) {
                next.apply(new MetadataEvent.PartitionAdded(id, partition(number, partition)));
            } else if (old != partition) {
                next.apply(new MetadataEvent.PartitionChanged(id, partition(number, partition)));
            }
        });
    }

    private static PartitionImage partition(int number, PartitionRegistration partition) {
        var recovery = new PartitionImage.Recovery(
                ids(partition.elr),
                ids(partition.lastKnownElr),
                partition.leaderRecoveryState == LeaderRecoveryState.RECOVERING);
        return new PartitionImage(
                number,
                partition.leader,
                partition.leaderEpoch,
                partition.partitionEpoch,
                ids(partition.replicas),
                ids(partition.isr),
                List.of(partition.directories),
                recovery);
    }

    private static List<Integer> ids(int[] brokers) {
        return List.copyOf(Replicas.toList(brokers));
    }

    private void convertConfigs(ConfigResource resource, Map<String, String> old) {
        diff(
                old,
                after.configs().configMapForResource(resource),
                (key, value) -> next.apply(new MetadataEvent.ConfigChanged(resource, key, value.orElse(null))));
    }

    private void convertQuotas(ClientQuotaEntity entity, Optional<ClientQuotaImage> quotas) {
        diff(
                base.clients().quotas().getOrDefault(entity, Map.of()),
                quotas.orElse(ClientQuotaImage.EMPTY).quotas(),
                (key, value) -> next.apply(new MetadataEvent.ClientQuotaChanged(entity, key, value.orElse(null))));
    }

    private void convertAcl(Uuid id, Optional<StandardAcl> acl) {
        StandardAcl old = before.acls().acls().get(id);
        if (old != null) {
            next.apply(new MetadataEvent.AclDeleted(old.toBinding()));
        }
        acl.ifPresent(created -> next.apply(new MetadataEvent.AclCreated(created.toBinding())));
    }

    private void convertCredentials(ScramMechanism mechanism, Optional<Map<String, ScramCredentialData>> users) {
        diff(
                before.scram().mechanisms().getOrDefault(mechanism, Map.of()),
                users.orElse(Map.of()),
                (user, credential) -> next.apply(new MetadataEvent.UserScramCredentialChanged(
                        user,
                        mechanism.mechanismName(),
                        credential
                                .map(data -> ScramCredentialUtils.credentialToString(data.toCredential()))
                                .orElse(null))));
    }
}
