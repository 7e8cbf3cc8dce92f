package dev.millrace.broker.metadata.quorum.kraft;

import dev.millrace.broker.metadata.image.ClusterFeatures;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ClientQuotaRecord;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.ProducerIdsRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramCredentialUtils;
import org.apache.kafka.image.ClientQuotaImage;
import org.apache.kafka.metadata.ScramCredentialData;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.apache.kafka.metadata.authorizer.StandardAclWithId;
import org.apache.kafka.metadata.bootstrap.BootstrapMetadata;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.MetadataVersion;

/** Expresses the image of a standalone node as Kafka's metadata records. The broker's registration is left out: it registers again. */
final class StandaloneRecords {
    private final List<ApiMessageAndVersion> records = new ArrayList<>();

    private StandaloneRecords() {}

    static List<ApiMessageAndVersion> of(ClusterImage image) {
        StandaloneRecords all = new StandaloneRecords();
        all.records.addAll(features(image).records());
        image.topics().forEach(all::addTopic);
        for (ConfigResource.Type type : ConfigResource.Type.values()) {
            image.configured(type).stream()
                    .map(name -> new ConfigResource(type, name))
                    .forEach(resource -> all.addConfigs(resource, image.configs(resource)));
        }
        image.clients()
                .quotas()
                .forEach((entity, quotas) -> quotas.forEach((key, value) -> all.add(new ClientQuotaRecord()
                        .setEntity(ClientQuotaImage.entityToData(entity))
                        .setKey(key)
                        .setValue(value))));
        image.clients()
                .credentials()
                .forEach((user, credentials) ->
                        credentials.forEach((mechanism, text) -> all.addCredential(user, mechanism, text)));
        for (AclBinding acl : image.clients().acls()) {
            // An id has to be unique only among the ACLs.
            Uuid id = new Uuid(image.version(), all.records.size());
            all.add(new StandardAclWithId(id, StandardAcl.fromAclBinding(acl)).toRecord());
        }
        if (image.nextProducerId() > 0) {
            all.add(new ProducerIdsRecord()
                    .setBrokerId(-1)
                    .setBrokerEpoch(-1)
                    .setNextProducerId(image.nextProducerId()));
        }
        return all.records;
    }

    /** Returns the feature levels; for an empty image, those of a new cluster. */
    static BootstrapMetadata features(ClusterImage image) {
        Map<String, Short> levels = ClusterFeatures.all().stream()
                .map(ClusterFeatures.Feature::name)
                .collect(Collectors.toMap(name -> name, image::featureLevel));
        return BootstrapMetadata.fromVersions(
                MetadataVersion.fromFeatureLevel(image.featureLevel(ClusterFeatures.METADATA_VERSION)),
                levels,
                "Millrace");
    }

    private void addTopic(TopicImage topic) {
        add(new TopicRecord().setName(topic.name()).setTopicId(topic.id()));
        for (PartitionImage partition : topic.partitions()) {
            add(new PartitionRecord()
                    .setTopicId(topic.id())
                    .setPartitionId(partition.partition())
                    .setReplicas(partition.replicas())
                    .setIsr(partition.isr())
                    .setLeader(partition.leader())
                    .setLeaderEpoch(partition.leaderEpoch())
                    .setPartitionEpoch(partition.partitionEpoch()));
        }
        addConfigs(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()), topic.configs());
    }

    private void addConfigs(ConfigResource resource, Map<String, String> configs) {
        configs.forEach((name, value) -> add(new ConfigRecord()
                .setResourceType(resource.type().id())
                .setResourceName(resource.name())
                .setName(name)
                .setValue(value)));
    }

    private void addCredential(String user, String mechanism, String text) {
        ScramCredential credential = ScramCredentialUtils.credentialFromString(text);
        add(new ScramCredentialData(
                        credential.salt(), credential.storedKey(), credential.serverKey(), credential.iterations())
                .toRecord(user, ScramMechanism.fromMechanismName(mechanism)));
    }

    private void add(ApiMessage record) {
        records.add(new ApiMessageAndVersion(record, (short) 0));
    }
}
