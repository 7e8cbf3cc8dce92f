package dev.millrace.connect.worker.definition;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;

/** Finds the values that Kafka's validators of texts allow. They list them only in {@code toString}. */
final class AllowedValues {

    private AllowedValues() {}

    /** Returns the values, or none for another validator. Where the case does not matter, it is that of the default. */
    static List<String> of(ConfigDef.ConfigKey key) {
        if (key.validator instanceof ConfigDef.ValidString) {
            return listedBy(key.validator).toList();
        }
        if (key.validator instanceof ConfigDef.CaseInsensitiveValidString) {
            boolean upper = key.defaultValue instanceof String text && !text.equals(text.toLowerCase(Locale.ROOT));
            return listedBy(key.validator)
                    .map(value -> upper ? value.toUpperCase(Locale.ROOT) : value.toLowerCase(Locale.ROOT))
                    .sorted()
                    .toList();
        }
        return List.of();
    }

    private static Stream<String> listedBy(ConfigDef.Validator validator) {
        String text = validator.toString();
        return Stream.of(
                        text.substring(text.indexOf('[') + 1, text.length() - 1).split(", ", -1))
                .filter(value -> !value.isEmpty());
    }
}
