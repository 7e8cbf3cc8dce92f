package dev.millrace.connect.worker.answer;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** The kind of a connector; unknown while its class can't be loaded. */
public enum ConnectorType {
    SOURCE,
    SINK,
    JOB,
    UNKNOWN;

    /** Returns the type for Kafka Connect's routes, whose clients know no jobs. Like a sink, a job reads topics as a consumer group. */
    public ConnectorType inKafkaConnect() {
        return this == JOB ? SINK : this;
    }

    @JsonValue
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
