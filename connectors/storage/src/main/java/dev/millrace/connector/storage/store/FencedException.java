package dev.millrace.connector.storage.store;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;

/** Another task has taken a topic partition over. */
public final class FencedException extends ConnectException {

    public FencedException(TopicPartition partition, Location output) {
        super(partition + " is written to " + output
                + " by another task too; connectors of the same name need different folders");
    }
}
