package dev.millrace.streams.differential;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.kstream.GlobalKTable;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.KTable;
import dev.millrace.streams.kstream.Materialized;

/** The methods of a streams builder that random topologies start from. Keys and values have the default serdes. */
public interface Sources {

    KStream<String, Integer> stream(String topic);

    KTable<String, Integer> table(String topic);

    KTable<String, Integer> table(String topic, Materialized<String, Integer> materialized);

    GlobalKTable<String, Integer> globalTable(String topic);

    static Sources of(StreamsBuilder builder) {
        return Bridge.of(builder, StreamsBuilder.class, Sources.class);
    }

    static Sources of(org.apache.kafka.streams.StreamsBuilder builder) {
        return Bridge.of(builder, builder.getClass(), Sources.class);
    }
}
