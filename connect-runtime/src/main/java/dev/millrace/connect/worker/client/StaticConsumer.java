package dev.millrace.connect.worker.client;

import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.CloseOptions.GroupMembershipOperation;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * The consumer of a sink task, as a static member of its group. After a crash, the task's next consumer takes the place of
 * the dead one at once; a dynamic member would first have to time out. When it is closed it leaves the group, unlike other
 * static members, so that its partitions go to another member.
 */
final class StaticConsumer extends KafkaConsumer<byte[], byte[]> {

    private final Runnable closed;
    private boolean owesRebalance;

    private StaticConsumer(Map<String, Object> settings, boolean replacesMember, Runnable closed) {
        super(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        this.closed = closed;
        this.owesRebalance = replacesMember;
    }

    /**
     * Opens a consumer.
     *
     * @param closed runs when the consumer is closed or can't be opened
     */
    static StaticConsumer open(Map<String, Object> settings, boolean replacesMember, Runnable closed) {
        try {
            return new StaticConsumer(settings, replacesMember, closed);
        } catch (RuntimeException e) {
            closed.run();
            throw e;
        }
    }

    /** A static member inherits the old assignment without a rebalance, so it would never read newer partitions. */
    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        if (owesRebalance && groupMetadata().generationId() > 0) {
            owesRebalance = false;
            enforceRebalance("restarted with the previous assignment");
        }
        return super.poll(timeout);
    }

    @Override
    public void close() {
        try {
            close(CloseOptions.groupMembershipOperation(GroupMembershipOperation.LEAVE_GROUP));
        } finally {
            closed.run();
        }
    }
}
