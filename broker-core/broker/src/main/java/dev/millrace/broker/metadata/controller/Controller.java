package dev.millrace.broker.metadata.controller;

import dev.millrace.broker.metadata.command.AllocateProducerIds;
import dev.millrace.broker.metadata.command.AlterClientQuotas;
import dev.millrace.broker.metadata.command.AlterConfigs;
import dev.millrace.broker.metadata.command.AlterScramCredentials;
import dev.millrace.broker.metadata.command.CreateAcls;
import dev.millrace.broker.metadata.command.CreatePartitions;
import dev.millrace.broker.metadata.command.CreateTopics;
import dev.millrace.broker.metadata.command.DeleteAcls;
import dev.millrace.broker.metadata.command.DeleteTopics;
import dev.millrace.broker.metadata.command.MetadataCommand;
import dev.millrace.broker.metadata.command.RegisterBroker;
import dev.millrace.broker.metadata.command.UpdateFeatures;
import dev.millrace.broker.metadata.image.BrokerImage;
import dev.millrace.broker.metadata.image.ClusterFeatures;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.ImageBuilder;
import dev.millrace.broker.metadata.image.ImageChange;
import dev.millrace.broker.metadata.image.MetadataEvent;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.metadata.image.ProducerIdBlock;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.statemachine.Decider;
import dev.millrace.broker.statemachine.Decision;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;

/**
 * Decides how the cluster changes. Keeps the image that its own decisions lead to, which is ahead of the committed one;
 * {@link #revertTo} discards lost decisions. Metadata loop only.
 */
public final class Controller implements Decider<MetadataCommand, MetadataEvent> {

    private final ControllerSettings settings;
    private final Supplier<Uuid> randomIds;
    private final Policies policies;
    private final TopicNames names = new TopicNames();
    private final ReplicaCounts counts = new ReplicaCounts();
    private ClusterImage image;

    /** Creates a controller without policies. */
    public Controller(ClusterImage image, ControllerSettings settings, Supplier<Uuid> randomIds) {
        this(image, settings, randomIds, Policies.NONE);
    }

    /** @param randomIds supplies unique ids for new topics */
    public Controller(ClusterImage image, ControllerSettings settings, Supplier<Uuid> randomIds, Policies policies) {
        this.settings = settings;
        this.randomIds = randomIds;
        this.policies = policies;
        this.image = image;
        index();
    }

    /** Returns the image that includes all decisions so far. */
    public ClusterImage image() {
        return image;
    }

    /** Discards all decisions that are not part of this image. */
    public void revertTo(ClusterImage committed) {
        image = committed;
        index();
    }

    @Override
    public Decision<MetadataEvent> decide(MetadataCommand command, long nowMs) {
        if (command instanceof CreateTopics create) {
            return new TopicCreation(image, settings, names, counts, randomIds, policies).decide(create);
        } else if (command instanceof DeleteTopics delete) {
            return new TopicDeletion(image, settings).decide(delete);
        } else if (command instanceof CreatePartitions create) {
            return new PartitionCreation(image, settings, counts).decide(create);
        } else if (command instanceof AlterConfigs alter) {
            return new ConfigAlteration(image, settings, policies).decide(alter);
        } else if (command instanceof UpdateFeatures update) {
            return new FeatureUpdate(image, settings).decide(update);
        } else if (command instanceof AlterClientQuotas alter) {
            return new ClientQuotaAlteration(image).decide(alter);
        } else if (command instanceof AlterScramCredentials alter) {
            return new ScramCredentialAlteration(image).decide(alter);
        } else if (command instanceof RegisterBroker register) {
            return register(register);
        } else if (command instanceof CreateAcls create) {
            return new AclAlteration(image).decide(create);
        } else if (command instanceof DeleteAcls delete) {
            return new AclAlteration(image).decide(delete);
        } else {
            return allocate((AllocateProducerIds) command);
        }
    }

    private Decision<MetadataEvent> register(RegisterBroker command) {
        BrokerImage before = image.broker(command.id());
        long epoch = image.version();
        Decision.Builder<MetadataEvent> decision = Decision.builder();
        decision.event(new MetadataEvent.BrokerRegistered(new BrokerImage(
                command.id(), epoch, command.incarnation(), command.rack(), List.copyOf(command.endpoints()))));
        if (image.features().isEmpty()) {
            // A new cluster, or one created before features existed. The levels are recorded so that a later release,
            // which supports higher ones, keeps them until an operator upgrades.
            ClusterFeatures.all()
                    .forEach(feature ->
                            decision.event(new MetadataEvent.FeatureLevelChanged(feature.name(), feature.maxLevel())));
            EligibleLeaderReplicas.whenEnabled(image, settings).forEach(decision::event);
        }
        if (before != null && !before.incarnation().equals(command.incarnation())) {
            // A crash of the machine may have lost the end of a log that was not flushed. A new leader epoch lets
            // consumers detect that the records at an offset may have changed.
            for (TopicImage topic : image.topics()) {
                for (PartitionImage partition : topic.partitions()) {
                    if (partition.leader() == command.id()) {
                        decision.event(new MetadataEvent.PartitionChanged(topic.id(), withNextLeaderEpoch(partition)));
                    }
                }
            }
        }
        return decision.answer(command.callback(), epoch).build();
    }

    private static PartitionImage withNextLeaderEpoch(PartitionImage partition) {
        return new PartitionImage(
                partition.partition(),
                partition.leader(),
                partition.leaderEpoch() + 1,
                partition.partitionEpoch() + 1,
                partition.replicas(),
                partition.isr());
    }

    private Decision<MetadataEvent> allocate(AllocateProducerIds command) {
        long firstId = image.nextProducerId();
        return Decision.<MetadataEvent>builder()
                .event(new MetadataEvent.ProducerIdsAllocated(command.brokerId(), firstId + ProducerIdBlock.SIZE))
                .answer(command.callback(), new ProducerIdBlock(firstId, ProducerIdBlock.SIZE))
                .build();
    }

    @Override
    public void apply(MetadataEvent event) {
        applyAll(List.of(event));
    }

    /** Applies the events of one entry and returns the change. */
    public ImageChange applyAll(List<MetadataEvent> events) {
        ImageBuilder builder = new ImageBuilder(image);
        for (MetadataEvent event : events) {
            builder.apply(event);
        }
        ImageChange change = builder.build(image.version() + 1);
        for (Uuid id : change.changedTopics()) {
            TopicImage before = change.before().topic(id);
            TopicImage after = change.after().topic(id);
            counts.replace(before, after);
            if (before != null) {
                names.remove(before.name());
            }
            if (after != null) {
                names.add(after.name());
            }
        }
        image = change.after();
        return change;
    }

    private void index() {
        names.clear();
        counts.clear();
        for (TopicImage topic : image.topics()) {
            names.add(topic.name());
            counts.add(topic);
        }
    }
}
