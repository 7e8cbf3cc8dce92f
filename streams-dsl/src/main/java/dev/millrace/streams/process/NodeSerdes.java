package dev.millrace.streams.process;

import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.SerdeUse;
import dev.millrace.streams.plan.Step;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.process.progress.CommittedNumbers;
import java.util.stream.Collectors;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Resolves the serdes of one operator's topics and stores, with their places for error messages. Written keys get a {@link KeyTypeCheck}. */
record NodeSerdes(String operator, Defaults defaults, InternalTopics topics, CommittedNumbers numbers) {

    /** The options that set the serdes of a repartition topic. */
    private static final String REGROUPING = "Grouped or Repartitioned";

    SerdeUse.Pair ofSource(Step.Source source, boolean internal) {
        String place = placeOf(source.topics().stream().map(topics::physical).collect(Collectors.joining(", ")));
        return internal
                ? resolve(place, REGROUPING, source.keySerde(), source.valueSerde())
                : SerdeUse.Pair.of(
                        operator,
                        place,
                        "Consumed",
                        defaults.forInput(source.keySerde(), true, operator),
                        defaults.forInput(source.valueSerde(), false, operator));
    }

    SerdeUse.Pair ofSink(Step.Sink sink, boolean internal) {
        String topic = topics.physical(sink.topic());
        return internal
                ? ofRepartitionTopic(topic, REGROUPING, sink.keySerde(), sink.valueSerde())
                : SerdeUse.Pair.of(
                        operator,
                        placeOf(topic),
                        "Produced",
                        defaults.outputKeySerde(sink),
                        defaults.outputValueSerde(sink));
    }

    /** Returns the serdes of a repartition topic whose records the operator encodes itself. The topic has its name on the broker. */
    SerdeUse.Pair ofMessages(String topic, @Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde) {
        return ofRepartitionTopic(topic, "Grouped or Materialized", keySerde, valueSerde);
    }

    SerdeUse.Pair ofStore(StoreSpec store) {
        SerdeUse.Pair serdes =
                resolve("store '" + store.name() + "'", "Materialized", store.keySerde(), store.valueSerde());
        return KeyTypeCheck.forStore(serdes, store, topics, numbers);
    }

    private SerdeUse.Pair ofRepartitionTopic(
            String topic, String option, @Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde) {
        return KeyTypeCheck.forTopic(resolve(placeOf(topic), option, keySerde, valueSerde), topic, topics, numbers);
    }

    private SerdeUse.Pair resolve(
            String place, String option, @Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde) {
        return SerdeUse.Pair.of(operator, place, option, defaults.keySerde(keySerde), defaults.valueSerde(valueSerde));
    }

    private static String placeOf(String topic) {
        return "topic '" + topic + "'";
    }
}
