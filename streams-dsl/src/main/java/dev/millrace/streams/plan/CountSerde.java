package dev.millrace.streams.plan;

import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** The serde of a count whose options name none. An output topic tells it by its identity from a serde that a program names. */
public final class CountSerde {

    public static final Serde<Long> INSTANCE = Serdes.Long();

    private CountSerde() {}
}
