package dev.millrace.streams.plan;

import dev.millrace.streams.record.stored.InferredSerde;
import dev.millrace.streams.record.topic.RecordSerde;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * A serde and its place in the topology, for error messages.
 *
 * @param part "key" or "value"
 * @param place the topic or store, such as "topic 'tweets'"
 * @param option the option that sets the serde, such as "Consumed"
 */
public record SerdeUse(String operator, String part, String place, String option, Serde<?> serde) {

    /** Marks a serde that the user has not chosen, so that messages leave its name out. */
    public interface Internal {}

    /** The serdes of a topic or store. */
    public record Pair(SerdeUse key, SerdeUse value) {

        public static Pair of(String operator, String place, String option, Serde<?> keySerde, Serde<?> valueSerde) {
            return new Pair(
                    new SerdeUse(operator, "key", place, option, keySerde),
                    new SerdeUse(operator, "value", place, option, valueSerde));
        }
    }

    public String cannotWrite(@Nullable Object given) {
        return "Operator '" + operator + "' can't write the " + part + " for " + place + received(typeOf(given));
    }

    public String cannotRead(byte[] given) {
        return "Operator '" + operator + "' can't read the " + part + " from " + place
                + received(given.length + " bytes");
    }

    public String remedy() {
        return "set the " + part + " serde in " + option
                + (serde instanceof RecordSerde ? "" : ", or default." + part + ".serde");
    }

    /** Returns the type of a key or value for error messages. */
    public static String typeOf(@Nullable Object given) {
        return given == null ? "null" : given.getClass().getTypeName();
    }

    /** Names the serde and its input, unless the library has chosen the serde. */
    private String received(String input) {
        return serde instanceof RecordSerde || serde instanceof InferredSerde || serde instanceof Internal
                ? ""
                : ": " + name() + " was given " + input;
    }

    private String name() {
        String simple = serde.getClass().getSimpleName();
        return simple.isEmpty() ? serde.getClass().getName() : simple;
    }
}
