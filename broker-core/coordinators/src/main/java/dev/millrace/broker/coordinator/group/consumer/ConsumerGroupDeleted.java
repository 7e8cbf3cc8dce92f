package dev.millrace.broker.coordinator.group.consumer;

import dev.millrace.broker.coordinator.group.Groups;

/** The group was deleted. Durable: a tombstone of the {@code ConsumerGroupMetadata} record. */
record ConsumerGroupDeleted(String groupId) implements ConsumerGroupEvent {

    /** If the group still has offsets, a group that only commits takes its place. */
    @Override
    public void applyTo(Groups groups) {
        groups.remove(groupId, ConsumerGroup.class);
        if (!groups.offsets().partitions(groupId).isEmpty()) {
            groups.createIfMissing(groupId);
        }
    }
}
